import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A child's absence notes for some days, one line each and without the parents' text.
/// Shown in the diary, and as a fragment of the home page and of the attendance page.
struct NotesInShort: Sendable {
    struct Line: Encodable, Sendable, Equatable {
        let title: String
        let when: String
        let why: String
        let state: Tag
        let meals: [String]
        /// The address of the page where the note is read in full, corrected and withdrawn.
        let address: String
    }

    /// The days of the fragment; today unless they are given.
    struct Query: Inputs {
        let day = Input.day("day")
        /// Any day of a week, to ask for that whole week.
        let week = Input.day("week")
    }

    private struct Fragment: Encodable, Sendable {
        let absenceNotes: [Line]
    }

    static let query = Query()

    private var notes: [AbsenceNote] = []
    private var meals: NoteMeals?

    init() {}

    /// Reads the notes if the user may see attendance, and their effect on meals if he may see meals too.
    ///
    /// - Parameter known: the child's days, from a caller that has read them.
    init(
        of child: ChildRecord, _ days: ClosedRange<Day>, _ powers: Powers, known: ChildDays? = nil, for visit: Visit,
        in tx: borrowing Transaction
    ) throws {
        guard powers.may(.seeAbsenceNotes, child.id) else { return }
        let standing: [AbsenceNote] = try AbsenceNote.standing(of: [child.id], from: days.lowerBound, to: days.upperBound, in: tx)
        let shown: [AbsenceNote] = try AbsenceNote.known(standing, to: visit.viewer.personID, today: visit.today, in: tx)
        notes = try AbsenceNote.withHoursOfMoves(shown, in: tx).sorted { $0.term.from < $1.term.from }
        guard !notes.isEmpty, powers.may(.seeMeals, child.id) else { return }
        let own: ChildDays = try known ?? ChildDays(of: child, SchoolTimetable.of(school: child.schoolID, in: tx), in: tx)
        notes.removeAll { own.places?.isAway(from: $0.term.from, to: $0.term.until) == true }
        meals = try NoteMeals(of: child, own, today: visit.today, in: tx)
    }

    func lines(_ days: ClosedRange<Day>, _ visit: Visit) -> [Line] {
        notes.filter { $0.term.from <= days.upperBound && days.lowerBound <= $0.term.until }.map { note in
            Line(
                title: note.leavesAt == nil ? visit.tr("Absence note") : visit.tr("Leaving school early"),
                when: AbsenceWords.term(of: note, visit), why: AbsenceWords.reason(of: note, visit),
                state: AbsenceWords.tag(of: note, visit), meals: meals?.sentences(of: note, within: days, visit) ?? [],
                address: Routes.address("/journal/children/{child}/absence", note.personID, fragment: "notes"))
        }
    }

    /// Returns the fragment, which is empty without a note.
    func html(_ days: ClosedRange<Day>, _ visit: Visit, _ pages: Pages) -> String {
        pages.render(Fragment(absenceNotes: lines(days, visit)), template: "absence/short", language: visit.language) ?? ""
    }

    static func answer(_ visit: Visit, _ database: Database, _ pages: Pages) async throws -> Answer {
        let id = try visit.uuid("child")
        let day = visit.query(query.day) ?? visit.today
        let days = visit.query(query.week).map { $0.monday...($0.monday + 6) } ?? day...day
        let notes = try await database.read(keepingPlans: true) { tx in
            let powers = try Directory.powers(of: visit.viewer, about: [id], at: visit.now, on: visit.today, in: tx)
            guard let child = try Directory.child(id, in: tx) else { throw Problem.notFound }
            return try NotesInShort(of: child, days, powers, for: visit, in: tx)
        }
        return .bytes(Data(notes.html(days, visit, pages).utf8), type: "text/html; charset=utf-8")
    }
}
