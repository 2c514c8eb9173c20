import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The head of a family's page of results: the child, the period, and links to other periods, children and tabs.
///
/// The partial `results/head` draws it. A page copies the values into properties of its own, because they are top-level
/// fields of its JSON.
struct ResultHead: Sendable {
    let shown: ChildPeriod
    let heading: ChildHeading
    /// The title of the period.
    let period: String
    let periods: Pager
    let siblings: LinkRow?
    /// The tabs that the reader may open.
    let parts: LinkRow
    private let powers: Powers
    /// Whether the reader is the pupil or of his family.
    private let isFamily: Bool

    /// Reads the head for the child that the request's path names.
    init(_ tab: ResultTab, for visit: Visit, in tx: borrowing Transaction) throws {
        let child = try visit.uuid("child")
        let viewer = visit.viewer
        // First: it brings the child and his siblings along.
        let powers = try Directory.powers(of: viewer, about: [child], at: visit.now, on: visit.today, in: tx)
        // The page of all years has no period of its own; its tabs lead to the present one.
        let hasPeriod = tab != .allYears
        let shown = try ChildPeriod(of: child, key: hasPeriod ? visit.query(PeriodSwitch.input) : nil, today: visit.today, in: tx)
        let children = viewer.isPupil ? [] : try Directory.children(of: viewer, tab.permission, at: visit.now, in: tx)
        let key = shown.period.key
        self.shown = shown
        self.powers = powers
        isFamily = viewer.isPupil || children.contains { $0.id == child }
        heading = ChildHeading(shown.child, then: hasPeriod ? shown.className : nil)
        period = shown.period.title(visit)
        periods = PeriodSwitch.pager(shown.periods, shown.period, visit) { tab.address(of: child, period: $0) }
        siblings = ChildSwitch.row(children, current: child, visit) { tab.address(of: $0, period: hasPeriod ? key : nil) }
        let withMarks: SchoolsWithMarks? = try SchoolsWithMarks(of: shown.child, visit, in: tx)
        let hasMarks: Bool = withMarks.map { hasPeriod ? $0.hasMarks(in: shown.period) : !$0.stays.isEmpty } ?? true
        let tabs: [ResultTab] = hasMarks ? ResultTab.allCases : [.words, .remarks]
        let open = tabs.filter { powers.may($0.permission, child) && !($0 == .remarks && powers.may(.seeDiary, child)) }
        parts = LinkRow(
            hasMarks ? visit.tr("Progress") : visit.tr("Remarks and comments"),
            open.map { one in
                let title = Self.title(one, seesRemarks: powers.may(.seeRemarks, child), visit)
                return LinkRow.Link(title, one.address(of: child, period: key), isCurrent: one == tab)
            })
    }

    /// Whether the reader has a permission about this child.
    func may(_ permission: Permission) -> Bool { powers.may(permission, shown.child.id) }

    /// Returns the address of a new message to the child's teacher of a subject; nil unless the reader may write it.
    func messageToTeacher(of subject: String, _ visit: Visit) -> String? {
        MessageToTeacher.address(of: subject, to: shown.child, powers, visit)
    }

    /// Returns the links to the pupil's other pages; none for a present pupil and his family, whose menu has them.
    func otherPages(for visit: Visit) -> [LinkRow.Link] {
        let child: ChildRecord = shown.child
        guard !isFamily || child.hasLeft else { return [] }
        let hasGates: Bool = visit.schools.contains { $0.id == child.schoolID && $0.has(module: "entrance") }
        let pages: [(isOpen: Bool, title: String, address: String)] = [
            (
                !child.hasLeft && may(.seeDiary), visit.tr("Diary"),
                Routes.address("/journal/children/{child}/diary", child.id)
            ),
            (
                !child.hasLeft && hasGates && may(.seeAttendance), visit.tr("Attendance"),
                Routes.address("/access/children/{child}/attendance", child.id)
            ),
            (
                may(.seePortfolio), visit.tr("Portfolio"),
                Routes.address("/journal/children/{child}/portfolio", child.id)
            ),
        ]
        return pages.filter(\.isOpen).map { LinkRow.Link($0.title, $0.address) }
    }

    /// Returns the address of the papers of a pupil who leaves or has left a school; nil except for him and his family.
    func leavingPapers(isOrdered: Bool = false, in tx: borrowing Transaction) throws -> String? {
        let child = shown.child
        guard isFamily else { return nil }
        let stays = try Directory.stays(ofPupils: [child.id], in: tx)
        let hasLeft = stays.contains { child.hasLeft || $0.schoolID != child.schoolID }
        return isOrdered || hasLeft ? Routes.address("/journal/children/{child}/leaving", child.id) : nil
    }

    static func title(_ tab: ResultTab, seesRemarks: Bool, _ visit: Visit) -> String {
        tab == .words && seesRemarks ? visit.tr("Remarks and comments") : visit.tr(tab.name)
    }
}
