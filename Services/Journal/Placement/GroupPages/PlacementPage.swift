import Directory
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// The pupils of a school who lack a subgroup, each with the form that chooses his groups (LS-3).
struct PlacementPage: Page {
    /// The one pupil to show, such as a newcomer.
    static let pupil: Input<UUID> = Input.identifier("pupil")
    static let template = "groups/placement"

    let title: String
    let section = "groups"
    let saved: String?
    let empty: EmptySubgroups?
    let pupils: [GroupChoice]
    let nobody: StateBlock?

    init(for visit: Visit, _ database: Database) async throws {
        let school: UUID = try visit.uuid("school")
        let only: UUID? = visit.query(Self.pupil)
        let form = try await FormRenderer(for: visit, errors: nil)
        let (unplaced, mayManage, child) = try await database.read { tx in
            let unplaced = try UnplacedPupils(
                SchoolTimetable.of(school: school, in: tx), only: only, today: visit.today, in: tx)
            return (
                unplaced, try Directory.schools(of: visit.viewer, .manageGroups, in: tx).contains { $0.id == school },
                try only.flatMap { try Directory.child($0, in: tx) }
            )
        }
        title = only == nil ? visit.tr("Pupils without a subgroup") : visit.tr("The pupil's subgroups")
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        empty = only == nil ? EmptySubgroups(unplaced, of: school, mayManage: mayManage, visit) : nil
        // An empty division is filled as a whole, so its class is not listed pupil by pupil.
        let listed: [UnplacedPupils.Division] =
            only == nil ? unplaced.lacking.filter { !$0.isEmpty } : unplaced.divisions
        var known: Set<UUID> = []
        let asked: [ChildRecord] = listed.flatMap(\.pupils).filter { known.insert($0.id).inserted }
        pupils = asked.map { GroupChoice($0, unplaced, isOpen: $0.id == asked.first?.id, form) }
        let isInClass: Bool = child.map { $0.schoolID == school && $0.classID != nil && !$0.hasLeft } ?? false
        let state: StateBlock =
            only == nil
            ? .empty(
                visit.tr("Everybody has his subgroups"),
                visit.tr("A newcomer appears here on his first day in the class."))
            : .empty(
                visit.tr("There is no subgroup to choose"),
                isInClass
                    ? visit.tr("The pupil has his subgroups already, or the class's timetable has none that he can join.")
                    : visit.tr("A newcomer appears here on his first day in the class."))
        nobody = asked.isEmpty && empty == nil ? state : nil
    }
}

/// The form that asks for one pupil's missing subgroups; for the partial `groups/choice`.
struct GroupChoice: Encodable, Sendable {
    /// A chosen group; `{row}` counts the subjects. Empty leaves the pupil without one.
    static let group: Input<UUID?> = Input.identifier("group-{row}").optional

    /// The pupil with his class.
    let name: String
    /// The subjects that he lacks.
    let subjects: String
    let action: String
    let fields: [Field]
    let isOpen: Bool

    init(_ pupil: ChildRecord, _ unplaced: UnplacedPupils, isOpen: Bool, _ form: FormRenderer) {
        let visit: Visit = form.visit
        let open: [UnplacedPupils.Division] = unplaced.divisions.filter { $0.pupils.contains { $0.id == pupil.id } }
        name = [pupil.listedName, (open.first?.className ?? pupil.className)?.text].compactMap(\.self).joined(
            separator: ", ")
        subjects = open.filter(\.isCompulsory).map(\.subject).joined(separator: ", ")
        action = Routes.address("/journal/schools/{school}/placement", pupil.schoolID, query: ["pupil": pupil.id])
        fields = open.enumerated().map { index, division in
            let groups: [(value: UUID?, title: String)] = division.groups.map { group in
                (group.id, "\(group.title) · \(visit.trn(unplaced.size(of: group.id), "%d pupil", "%d pupils"))")
            }
            return form.field(
                Self.group.row("\(index)"), among: groups,
                blank: division.isCompulsory ? visit.tr("choose") : visit.tr("does not take it"),
                label: division.subject,
                id: "group-\(pupil.id.text)-\(index)")
        }
        self.isOpen = isOpen
    }
}
