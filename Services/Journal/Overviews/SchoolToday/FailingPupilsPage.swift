import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The pupils of a school or of one class who are likely to fail the current period, class by class, as ``TermRisks`` finds them.
struct FailingPupilsPage: Page {
    struct Pupil: Encodable, Sendable, Equatable {
        let name: String
        let pupilPage: String?
        /// The subjects whose average gives a 2, with that average.
        let failing: String
        /// The subjects in which he cannot be assessed, with the reason.
        let unassessed: String
    }

    struct SchoolClass: Encodable, Sendable, Equatable {
        let name: String
        let classPage: String?
        /// How many pupils are listed, and for which period.
        let summary: String
        let pupils: [Pupil]
    }

    static let template: String = "school/failing"
    let title: String
    let section: String = "school"
    let back: String
    /// The address of the whole school's list; nil unless one class is shown.
    let wholeSchool: String?
    /// The totals; nil if nobody is at risk.
    let summary: String?
    let classes: [SchoolClass]
    /// Whether the list is short enough to be shown unfolded.
    let isOpen: Bool
}

extension FailingPupilsPage {
    private static let maximumUnfolded: Int = 20
    static let shownClass: Input<UUID?> = Input.identifier("class").optional

    static func address(_ school: UUID) -> String { Routes.address("/journal/schools/{school}/failing", school) }

    private struct Reading: Sendable {
        let classes: [ClassRecord]
        let pupils: [UUID: [ChildRecord]]
        /// The risks of `classes`, in their order.
        let risks: [TermRisks]
        let links: StaffLinks

        init(_ school: UUID, _ visit: Visit, in tx: borrowing Transaction) throws {
            let shown: UUID? = visit.query(FailingPupilsPage.shownClass)
            classes = try Directory.classes(ofSchool: school, in: tx).filter { shown == nil || $0.id == shown }.sorted { $0.name < $1.name }
            guard shown == nil || !classes.isEmpty else { throw Problem.notFound }
            let pupils: [UUID: [ChildRecord]] = try Directory.pupils(ofClasses: classes.map(\.id), in: tx)
            self.pupils = pupils
            risks = try TermRisks.of(
                classes.map { (record: $0, pupils: pupils[$0.id]?.map(\.id) ?? []) }, SchoolCalendar.of(school: school, in: tx),
                today: visit.today, in: tx)
            links = try StaffLinks(visit, pupils: risks.flatMap(\.byPupil.keys), in: tx)
        }
    }

    init(for visit: Visit, _ database: Database) async throws {
        let school: UUID = try visit.uuid("school")
        let read: Reading = try await database.read { try Reading(school, visit, in: $0) }
        let shown: ClassRecord? = visit.query(Self.shownClass) == nil ? nil : read.classes.first
        title = visit.tr("Likely failures") + (shown.map { ": \($0.name.text)" } ?? "")
        wholeSchool = shown == nil ? nil : Self.address(school)
        back = SchoolTodayPage.address(school)
        classes = zip(read.classes, read.risks).compactMap { record, risks in
            let listed: [Pupil] = (read.pupils[record.id] ?? []).compactMap { child in
                risks.byPupil[child.id].map { Self.row(child, $0, read.links, visit) }
            }
            guard !listed.isEmpty else { return nil }
            return SchoolClass(
                name: record.name.text, classPage: read.links.schoolClass(record),
                summary: visit.trn(listed.count, "%d pupil", "%d pupils") + " · " + risks.period.title(visit), pupils: listed)
        }
        let all: [Pupil] = classes.flatMap(\.pupils)
        isOpen = shown != nil || all.count <= Self.maximumUnfolded
        summary =
            all.isEmpty
            ? nil
            : visit.tr(
                "Pupils whose average gives a 2: %@. Pupils who may not be assessed: %@.", all.count { !$0.failing.isEmpty },
                all.count { !$0.unassessed.isEmpty })
    }

    private static func row(_ child: ChildRecord, _ risks: [TermRisks.Risk], _ links: StaffLinks, _ visit: Visit) -> Pupil {
        let failing: [String] = risks.compactMap { risk in risk.average?.text(visit.language).map { "\(risk.subject) \($0)" } }
        let unassessed: [String] = risks.filter { $0.average == nil }.map { risk in
            let missed: String? = risk.missed.map { visit.trn($0, "%d lesson missed", "%d lessons missed") }
            return "\(risk.subject) (\(missed ?? visit.trn(risk.count, "%d mark", "%d marks")))"
        }
        return Pupil(
            name: child.listedName, pupilPage: links.pupil(child.id), failing: failing.joined(separator: "; "),
            unassessed: unassessed.joined(separator: "; "))
    }
}
