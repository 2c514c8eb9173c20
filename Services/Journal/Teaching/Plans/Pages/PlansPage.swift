import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The plans of a teacher's gradebooks and how they fit the year; for a head those of the school, class by class.
struct PlansPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let title: String
        /// How much of the plan is covered, `пройдено 15 из 34`; nil without a plan.
        let progress: String?
        let tag: Tag?
        let address: String
    }

    /// The form in which a head sets the school's daily limit of homework for the first grade.
    struct Limit: Encodable, Sendable, Equatable {
        let address: String
        let field: Field
    }

    static let template = "plans/index"
    let title: String
    let section = "gradebook"
    let saved: String?
    /// Links that filter the gradebooks by class; empty unless the user has too many to list.
    let shelves: [LinkRow.Link]
    let rows: [Row]
    let limits: [Limit]
}

extension PlansPage {
    private static let listedAtMost = 20

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        title = visit.tr("Lesson plans")
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        (shelves, rows, limits) = try await database.read { tx in
            let powers = try Directory.groupPowers(of: visit.viewer, on: visit.today, in: tx)
            let schools = try powers.schools(for: .enterLessons).sorted().map { try PlanBooks(of: $0, visit, in: tx) }
            let all = schools.flatMap(\.all).filter(\.mayChange)
            var known: Set<UUID?> = []
            let classes = all.count > Self.listedAtMost ? all.filter { known.insert($0.shelf).inserted } : []
            let chosen = classes.first { $0.book.classID == visit.query(PlanInputs.shownClass) } ?? classes.first
            let shelves = classes.map { entry in
                let address = Routes.address("/journal/plans", query: ["class": entry.book.classID])
                return LinkRow.Link(entry.className?.description ?? visit.tr("Clubs"), address, isCurrent: entry.book == chosen?.book)
            }
            let limits = try schools.filter(\.isHead).map { books in
                let minutes = try tx.first("select first_grade_minutes from homework_limit where school_id = \(books.school)", as: Int.self)
                return Limit(
                    address: Routes.address("/journal/schools/{school}/homework-limit", books.school),
                    field: form.ifSent((try? visit.uuid("school")) == books.school)
                        .field(PlanInputs.firstGrade, minutes ?? 0, id: "minutes-\(books.school.text)"))
            }
            return (classes.count > 1 ? shelves : [], try schools.flatMap { try Self.rows($0, of: chosen, visit, in: tx) }, limits)
        }
    }

    /// - Parameter chosen: a gradebook whose shelf is listed; nil for all.
    private static func rows(_ books: PlanBooks, of chosen: PlanBooks.Entry?, _ visit: Visit, in tx: borrowing Transaction) throws -> [Row]
    {
        let entries = books.all.filter { $0.mayChange && $0.shelf == (chosen ?? $0).shelf }
        guard !entries.isEmpty else { return [] }
        let year = try PlanYear(
            of: Set(entries.map(\.book.classID)).sorted(), books.timetable, with: visit.today, today: visit.today, in: tx)
        return entries.filter { !year.isDivided($0.book) }.map { entry in
            let book = entry.book
            let title = entry.heading
            guard let progress = PlanProgress(book, of: book.classID, year, today: visit.today) else {
                let address = Routes.address("/journal/groups/{group}/plan/new", book.id, query: ["subject": book.subject])
                return Row(title: title, progress: nil, tag: .plain(visit.tr("no plan")), address: address)
            }
            return Row(
                title: title, progress: visit.tr("covered %@ of %@", progress.topics, progress.planned),
                tag: PlanOffer.words(shortage: progress.shortage, visit).map(Tag.alarm), address: progress.address)
        }
    }
}
