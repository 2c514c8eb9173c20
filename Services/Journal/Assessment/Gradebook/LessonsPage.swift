import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A teacher's start page, on which his app opens (JR-21).
///
/// It links today's lessons, with what is still to be recorded in each; recent lessons that are incomplete; and every
/// gradebook that he may write in.
package struct LessonsPage: Page {
    struct Link: Encodable, Sendable, Equatable {
        let title: String
        var detail = ""
        let address: String
    }

    struct Lesson: Encodable, Sendable, Equatable {
        let title: String
        /// The lesson's time and room, and any change from the timetable.
        let detail: String
        let address: String
        /// The address of the lesson's keypad, its page for a phone.
        let keypad: String
        let isNow: Bool
        /// What is still to be written about it; nil for nothing, and as long as it has not begun.
        let missing: String?
        /// Where «Все были» is sent; nil once it is known who was there, and for a closed lesson.
        let roll: String?
        let named: NamedLesson
    }

    /// The pupils whom «Все были» has left in doubt, with the addresses of their lesson.
    struct Doubts: Encodable, Sendable, Equatable {
        let causes: [LessonOpening.Missing]
        let address: String
        let keypad: String
    }

    package static let template = "gradebook/index"
    package let title: String
    package let section = "gradebook"
    let day: String
    /// Today's lessons and the meetings of the teacher's clubs and courses, in the order in which they begin.
    let schedule: [Lesson]
    let isFree: Bool
    /// Why the school has no lessons on a free day: holidays with their end, or no timetable.
    let whyFree: String?
    /// On a free day, the next day's lessons: `8:30, 7 «Б» Биология, каб. 214`.
    let tomorrow: [String]
    /// Lessons of the last few days that still lack a topic or attendance.
    let waiting: [Lesson]
    let waitingCount: Int
    /// What his gradebooks lack in the present period, school by school.
    let due: [OwnDue]
    /// The announced tests of his gradebooks that have lost their lessons, each with the page that offers another day.
    let lostTests: [Link]
    /// The absences of the classes for whose class teachers the user substitutes today.
    let keptClasses: [Link]
    let classes: [Link]
    /// A sentence for each later day on which gradebooks become his.
    let coming: [String]
    /// Links that filter the gradebooks by class; empty unless the teacher has too many to list.
    let shelves: [LinkRow.Link]
    /// The gradebooks that the page lists: all, or those of the chosen class.
    let listed: [Link]
    /// Whether the user may open the overview of the whole school.
    let seesSchool: Bool
    /// The teacher's ID, by which the page finds the keypad presses queued on his phone.
    let teacher: UUID
    let saved: String?
    let doubts: Doubts?
    /// Whether the teacher's school keeps marks here. If not, the page has only his clubs and courses.
    let keepsMarks: Bool
}

extension LessonsPage {
    package struct Query: Inputs {
        let day = Input.day("day")
        /// The class whose gradebooks are listed, such as `7Б`, or `clubs`.
        let shelf = Input.line("of", maximumLength: 20)
        let saved = Input.saved
        /// The lesson in which «Все были» has just been pressed.
        let confirmed: Input<UUID> = .identifier("confirmed")
    }

    package static let query = Query()
    /// The maximum number of gradebooks listed at once; with more, the teacher chooses a class first.
    private static let listedAtMost = 20
    /// For how many days the page reminds of an incomplete lesson.
    private static let reminded = 6

    package init(for visit: Visit, _ database: Database) async throws {
        let day = visit.query(Self.query.day) ?? visit.today
        let confirmed: UUID? = visit.query(Self.query.confirmed)
        let (own, due, lost, kept) = try await database.read { tx in
            var own: OwnLessons = try OwnLessons(visit, from: day - Self.reminded, to: day, in: tx)
            let substitutes: Bool = own.lessons.contains { $0.key.day == visit.today && $0.slot.change != nil }
            if try OutsideMarks.workplace(visit, in: tx) != nil { own.keepOnlyClubs() }
            try own.readDoubts(confirmed: confirmed, visit, in: tx)
            let kept: [ClassRecord] = try substitutes ? ClassSubstitute.classes(of: visit.viewer, on: visit.today, in: tx) : []
            return try (own, OwnDue.all(visit, in: tx), Self.lostTests(of: own.gradebooks, visit, in: tx), kept)
        }
        lostTests = lost
        keptClasses = kept.map { Link(title: $0.name.text, address: Routes.address("/journal/classes/{class}/absences", $0.id)) }
        self.due = due
        doubts = own.lessons.first { $0.key.lessonID == confirmed }.flatMap { lesson in
            own.doubts[lesson.key.lessonID].map { Doubts(causes: $0, address: lesson.address, keypad: lesson.keypad) }
        }
        saved = visit.isAsked(.saved) && doubts == nil ? visit.tr("Recorded: everybody was there.") : nil
        keepsMarks = own.hasClassBooks
        title = own.hasClassBooks ? visit.tr("Gradebook") : visit.tr("Clubs and courses")
        self.day = visit.format.longDate(day)
        let ofDay: [OwnLessons.Lesson] = own.lessons.filter { $0.key.day == day }
        schedule = ofDay.map { lesson in
            let slot = lesson.slot
            let time = lesson.bell.map { "\($0.starts.text)–\($0.ends.text)" } ?? ""
            let number = lesson.key.isMeeting ? "" : visit.tr("Lesson %@", String(slot.number))
            let detail = [number, time, slot.room.map { visit.room($0) }, ChangeNote(slot, on: day, visit)?.words]
            let words = detail.compactMap(\.self).filter { !$0.isEmpty }.joined(separator: ", ")
            return Self.shown(lesson, words, own.missing(in: lesson), visit)
        }
        isFree = schedule.isEmpty
        whyFree = isFree ? own.whyFree : nil
        tomorrow = (ofDay.allSatisfy { $0.club != nil } && day == visit.today ? own.following : []).map { lesson in
            let room = lesson.slot.room.map { visit.room($0) }
            return [lesson.bell?.starts.text, lesson.title, room].compactMap(\.self)
                .joined(separator: ", ")
        }
        waiting = own.lessons.filter { $0.key.day < day }.reversed().compactMap { lesson in
            let missing = own.missing(in: lesson).filter { $0 != .homework }
            let detail = lesson.key.dayAndHour(lesson.bell, visit)
            return missing.isEmpty ? nil : Self.shown(lesson, detail, missing, visit)
        }
        classes = own.gradebooks.map { Link(title: $0.title, address: $0.address) }
        coming = own.coming.sorted { $0.key < $1.key }.map { first, titles in
            visit.tr("From %@ you teach: %@.", visit.format.date(first, thisYear: visit.today.year), titles.joined(separator: "; "))
        }
        waitingCount = waiting.count
        (shelves, listed) = Self.shelved(own.gradebooks, visit)
        seesSchool = visit.sections.contains("school")
        teacher = visit.viewer.personID
    }

    private static func lostTests(of gradebooks: [OwnLessons.Gradebook], _ visit: Visit, in tx: borrowing Transaction) throws -> [Link] {
        let classes: [UUID] = Set(gradebooks.compactMap(\.book?.classID)).sorted()
        return try LostControlWork.of(classes, today: visit.today, in: tx).compactMap { test -> Link? in
            guard let own = gradebooks.first(where: { $0.book == test.book }) else { return nil }
            return Link(
                title: "\(own.title): \(test.title)", detail: visit.format.date(test.day),
                address: TeacherAddress.controlWorks(test.book.classID, group: test.book.groupID, query: ["subject": test.book.subject]))
        }
    }

    private static func shelved(_ all: [OwnLessons.Gradebook], _ visit: Visit) -> (shelves: [LinkRow.Link], listed: [Link]) {
        func link(_ book: OwnLessons.Gradebook) -> Link { Link(title: book.title, address: book.address) }
        func key(_ name: ClassName?) -> String { name?.compact ?? "clubs" }
        let classes: [ClassName?] = Set(all.compactMap(\.className)).sorted()
        let names = classes + (all.contains { $0.className == nil } ? [nil] : [])
        guard all.count > listedAtMost, names.count > 1 else { return ([], all.map(link)) }
        let chosen = visit.query(query.shelf)
        let shelves = names.map { name in
            LinkRow.Link(
                name?.description ?? visit.tr("Clubs"), Routes.address("/journal/gradebook", query: ["of": key(name)], fragment: "all"),
                isCurrent: key(name) == chosen)
        }
        return (shelves, all.filter { key($0.className) == chosen }.map(link))
    }

    private static func shown(_ lesson: OwnLessons.Lesson, _ detail: String, _ missing: [OwnLessons.Part], _ visit: Visit) -> Lesson {
        let time = visit.zone.timeOfDay(of: visit.now)
        let isToday = lesson.key.day == visit.today
        let starts = lesson.bell?.starts ?? .midnight
        let hasBegun = lesson.key.day < visit.today || isToday && starts <= time
        let names = missing.map { part in
            switch part {
            case .topic: visit.tr("the topic")
            case .homework: visit.tr("the homework")
            case .roll: visit.tr("who was absent")
            }
        }
        return Lesson(
            title: lesson.title, detail: detail, address: lesson.address, keypad: lesson.keypad,
            isNow: isToday && hasBegun && lesson.bell.map { time < $0.ends } ?? false,
            missing: names.isEmpty || !hasBegun ? nil : visit.tr("still to write: %@", names.joined(separator: ", ")),
            roll: hasBegun && lesson.mayWrite && lesson.door == nil && missing.contains(.roll) ? RollCall.address(of: lesson) : nil,
            named: NamedLesson(lesson.key, subject: lesson.slot.subject))
    }
}
