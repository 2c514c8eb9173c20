import Events
import Foundation
import Kernel
import Postgres
import Web

/// Steps 6 and 7: the arithmetic of the change, for the school and by class; its orders and its day.
struct YearPreviewPage: Page {
    static let template = "year-change/preview"

    struct Sum: Encodable, Sendable {
        let label: String
        let value: String
        /// The breakdown of the sum, as text.
        let parts: String
    }

    struct SchoolClass: Encodable, Sendable {
        let name: String
        let before: Int
        let after: Int
        let teacher: String
    }

    let title: String
    let section = "year-change"
    let head: YearDesk.Head
    let action: String
    let tally: YearTally?
    let before: Int
    let after: Int
    let sums: [Sum]
    let classes: [SchoolClass]
    let warnings: [String]
    /// The choice of a teacher for each class that has none, or shares one; empty for who may not choose.
    let teachers: [Field]
    let arranging: String
    let season: String
    let isInSeason: Bool
    let day: Field
    let papers: [Field]

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school = try visit.uuid("school")
        let today = visit.today
        let inputs = YearChangeRoutes.papers
        let (desk, staff, doubts, mayChoose) = try await database.read { tx in
            let desk = try YearDesk(of: school, on: today, in: tx)
            let mayChoose: Bool = try visit.mayChooseClassTeachers(at: school, in: tx)
            return try (desk, SchoolTeacher.all(at: school, in: tx), Doubts(desk.change, in: tx), mayChoose)
        }
        let form = try await FormRenderer(for: visit, errors: errors)
        let change = desk.change
        let tally = desk.tally
        title = visit.tr("Preview of the change")
        head = desk.head(visit)
        action = Routes.address("/identity/schools/{school}/year-change/preview", school)
        (self.tally, before, after) = (tally, tally?.before ?? 0, tally?.after ?? 0)
        sums = tally.map { Self.sums($0, visit) } ?? []
        let names = Dictionary(staff.map { ($0.id, $0.name.initials) }) { first, _ in first }
        classes = (tally?.classes ?? []).map { row in
            let teachers = (desk.plan?.teachers(of: row.name) ?? []).compactMap { names[$0] }
            return SchoolClass(name: row.name.compact, before: row.before, after: row.after, teacher: teachers.joined(separator: ", "))
        }
        let shared: [String] = (desk.plan?.doublyLed ?? []).map { teacher, led in
            let listed: String = led.map(\.compact).joined(separator: ", ")
            return visit.tr("%@ would lead several classes: %@.", names[teacher] ?? "", listed)
        }
        warnings = desk.plan == nil ? [] : Self.warnings(desk, doubts, visit) + shared
        teachers =
            desk.plan.map { plan in
                Set(mayChoose ? desk.classesWithoutTeacher + plan.sharingClasses : []).sorted().map {
                    form.teacherField(of: $0, in: plan, among: staff)
                }
            } ?? []
        arranging = Routes.address("/identity/schools/{school}/year-change/classes", school)
        season = visit.season(of: change)
        isInSeason = change.season.contains(today)
        day = form.field(inputs.day, change.offeredDay(on: today))
        func lines(_ decision: YearDecision) -> Int? { desk.plan?.moves.count { $0.decision == decision } }
        let counts: [(kind: OrderKind, label: String, count: Int?)] = [
            (.promotion, visit.tr("Order of promotion, number"), tally.map { $0.promoted + $0.conditional + $0.repeating }),
            (.graduation, visit.tr("Order of graduation, number"), lines(.graduates)),
            (.leaving, visit.tr("Order of leaving, number"), lines(.leaves)),
            (.enrolment, visit.tr("Order of enrolment, number"), tally?.coming),
        ]
        let numbers = counts.filter { $0.count != 0 || change.papers.numbers[$0.kind.rawValue] != nil }.map { kind, label, _ in
            form.field(inputs.number.row(kind.rawValue), change.papers.numbers[kind.rawValue], label: label)
        }
        papers =
            numbers + [
                form.field(inputs.signed, change.papers.signedOn), form.field(inputs.council, change.papers.council?.number),
                form.field(inputs.councilDay, change.papers.council?.day),
            ]
    }

    /// The stored facts behind the preview's warnings that the plan itself does not show.
    private struct Doubts: Sendable {
        /// Every pupil was entered this summer.
        let isNewSchool: Bool
        /// Orders for a later day that move a pupil within this year's grade.
        let laterMoves: Int

        init(_ change: YearChange, in tx: borrowing Transaction) throws {
            let found = try tx.first(
                """
                select not exists (select from pupil where school_id = \(change.schoolID) and (added_on is null or added_on < \(change.summer))),
                    (select count(*) from order_line l join class t on t.id = l.to_class_id
                            join pupil u on u.person_id = l.person_id join class f on f.id = u.class_id and f.grade = t.grade
                        where l.school_id = \(change.schoolID) and l.effective_on > \(change.expectedDay) and l.state = 'ahead'
                            and l.kind = 'otherClass')
                """, as: Bool.self, Int.self)
            (isNewSchool, laterMoves) = found ?? (false, 0)
        }
    }

    private static func sums(_ tally: YearTally, _ visit: Visit) -> [Sum] {
        [
            Sum(label: visit.tr("Pupils before"), value: "\(tally.before)", parts: ""),
            Sum(
                label: visit.tr("Leave the school with the change"), value: tally.going == 0 ? "0" : "−\(tally.going)",
                parts: visit.counts(visit.going(tally))),
            Sum(label: visit.tr("Stay at the school"), value: "\(tally.staying)", parts: visit.counts(visit.staying(tally))),
            Sum(
                label: visit.tr("Are taken in"), value: tally.coming == 0 ? "0" : "+\(tally.coming)",
                parts: visit.counts(visit.coming(tally))),
            Sum(label: visit.tr("Pupils in the new year"), value: "\(tally.after)", parts: ""),
        ]
    }

    private static func warnings(_ desk: YearDesk, _ doubts: Doubts, _ visit: Visit) -> [String] {
        let results = desk.change.results
        let unled = desk.classesWithoutTeacher
        let missing: Int = results?.standings.count { visit.mentionsMarks && $0.missingResults > 0 } ?? 0
        let joined: [String] = (desk.tally?.classes ?? []).compactMap { next in
            let sources: [String] = desk.plan?.sources(of: next.name).map(\.name.compact) ?? []
            return sources.count < 2 ? nil : "\(sources.joined(separator: " + ")) → \(next.name.compact) (\(next.after))"
        }
        let emptied: [String] = (desk.tally?.classes ?? []).filter { $0.after == 0 }.map(\.name.compact)
        let all: [String?] = [
            doubts.isNewSchool && desk.tally?.before != 0
                ? visit.tr("All pupils were entered this summer. If their classes are the new year's already, no change is needed.") : nil,
            results == nil ? visit.tr("Debts are not known yet: the journal names them once you have begun.") : nil,
            visit.mentionsMarks && results?.openGrades.isEmpty == false
                ? visit.tr("The year is not closed in all grades: debts may still change.") : nil,
            results?.hasNewMarks == true ? visit.tr("The new year has marks already: once applied, the change cannot be undone.") : nil,
            missing == 0 ? nil : visit.tr("Pupils who lack a result: %@. A missing result is not taken for a debt.", missing),
            results != nil && results?.nextFirstDay == nil ? visit.tr("The new year's terms are not entered.") : nil,
            emptied.isEmpty ? nil : visit.tr("Classes that get no pupils: %@.", emptied.joined(separator: ", ")),
            joined.isEmpty ? nil : visit.tr("Classes are joined: %@.", joined.joined(separator: ", ")),
            unled.isEmpty ? nil : visit.tr("Without a class teacher: %@.", unled.map(\.compact).joined(separator: ", ")),
            doubts.laterMoves == 0
                ? nil : visit.tr("Orders for a later day would move pupils back into this year's grade: %@.", doubts.laterMoves),
        ]
        return all.compactMap(\.self)
    }
}
