import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Who is not in school now, class by class; the classes with unexplained absences come first.
struct AbsentPupilsPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let name: String
        let share: String
        /// How many pupils the share leaves out because their shift is still to come; nil for none.
        let ofOtherShift: Int?
        let alarm: String?
        let missing: String
        let excused: String
        /// The pupils who have left during their shift; nil for none.
        let gone: String?
        /// The pupils of whom nothing is known, unless that is the whole class; nil for none.
        let unheard: String?
        /// The pupils who are not listed as absent, but whose day has a discrepancy; nil for none.
        let unclear: String?
        /// The pupils at home; empty where the whole class is.
        let atHome: String
        let address: String
        let isOpen: Bool
        /// The same pupils, each with the address of his page.
        let linked: Names
        /// The address of the class's buttons that resolve what is unclear; nil with nothing to resolve, and for a reader who may not.
        let settling: String?
    }

    struct Names: Encodable, Sendable, Equatable {
        let missing: [LinkedName]
        let excused: [LinkedName]
        let gone: [LinkedName]
        let unheard: [LinkedName]
        let unclear: [LinkedName]
        let atHome: [LinkedName]
    }

    static let template = "school/absent"
    let title: String
    let section: String
    /// The address of the head's first page, or of the list of classes for other readers.
    let back: String
    let backTitle: String
    let summary: String
    /// Each shift's attendance of the day; nil unless several shifts have lessons.
    let shifts: [String]?
    /// Since when the turnstiles' data of some building are missing; nil if none are.
    let gateGap: String?
    let classes: [Row]
    /// The address of this page for all grades; nil unless it is filtered by grade.
    let everybody: String?
}

extension AbsentPupilsPage {
    static let grade = Input.whole("grade", in: 0...13)
    /// The maximum number of classes with unexplained absences that are shown unfolded.
    private static let maximumOpen = 3

    static func address(_ school: UUID, grade: Int? = nil) -> String {
        Routes.address("/journal/schools/{school}/absent", school, query: ["grade": grade])
    }

    init(for visit: Visit, _ database: Database) async throws {
        let school = try visit.uuid("school")
        let grade = visit.query(Self.grade)
        let (present, links) = try await database.read { tx -> ([ClassPresence], StaffLinks) in
            let classes = try Directory.classes(ofSchool: school, in: tx).filter { grade == nil || $0.name.grade == grade }
            let present: [ClassPresence] = ClassPresence.of(classes, try ClassToday.of(classes, on: visit.today, visit.zone, in: tx), visit)
            let named: [ChildRecord] = present.flatMap {
                Array([$0.missing, $0.excused, $0.gone, $0.unclear, Self.unheard(in: $0), Self.atHome(in: $0)].joined())
            }
            return (present, try StaffLinks(visit, pupils: named.map(\.id), in: tx))
        }
        let isHead: Bool = links.powers.may(.seeSchoolToday, at: school)
        section = isHead ? "school" : "class"
        title = grade.map { visit.tr("Who is absent: grade %@", $0) } ?? visit.tr("Who is absent")
        back = isHead ? SchoolTodayPage.address(school) : "/journal/my-class"
        backTitle = isHead ? visit.tr("The school today") : visit.tr("Classes today")
        let presence: SchoolPresence? = SchoolPresence(present, of: school, visit)
        gateGap = presence?.gateGap
        shifts = presence?.shifts
        summary =
            presence.map { [$0.heading, $0.alarm].compactMap(\.self).joined(separator: "; ") }
            ?? visit.tr("There are no lessons today.")
        everybody = grade == nil ? nil : Self.address(school)
        let ordered = present.sorted { ($1.missing.count, $0.record.name) < ($0.missing.count, $1.record.name) }
        classes = ordered.enumerated().map { place, one in
            let seesUnclear: Bool = links.powers.may(.seeClassPresence, at: school, inClass: one.record.id)
            let maySettle: Bool = links.powers.may(.giveReasons, at: school, inClass: one.record.id) && !one.unclear.isEmpty
            let settling: String = Routes.address("/journal/classes/{class}/today", one.record.id, fragment: "troubles")
            let names: Names = Names(
                missing: LinkedName.list(one.missing, links), excused: LinkedName.list(one.excused, links),
                gone: LinkedName.list(one.gone, links), unheard: LinkedName.list(Self.unheard(in: one), links),
                unclear: seesUnclear ? LinkedName.list(one.unclear, links) : [], atHome: LinkedName.list(Self.atHome(in: one), links))
            return Row(
                name: one.record.name.text, share: ClassPresence.share(of: [one], visit),
                ofOtherShift: one.ofOtherShift == 0 ? nil : one.ofOtherShift,
                alarm: one.missing.isEmpty ? nil : visit.tr("without a reason: %@", one.missing.count),
                missing: Self.text(names.missing) ?? "", excused: Self.text(names.excused) ?? "", gone: Self.text(names.gone),
                unheard: Self.text(names.unheard), unclear: Self.text(names.unclear), atHome: Self.text(names.atHome) ?? "",
                address: one.address, isOpen: grade != nil || place < Self.maximumOpen && !one.missing.isEmpty, linked: names,
                settling: maySettle ? settling : nil)
        }
    }

    private static func unheard(in one: ClassPresence) -> [ChildRecord] { one.unheard.count == one.all ? [] : one.unheard }

    private static func atHome(in one: ClassPresence) -> [ChildRecord] { one.atHome.count == one.size ? [] : one.atHome }

    private static func text(_ names: [LinkedName]) -> String? { names.isEmpty ? nil : names.map(\.name).joined(separator: ", ") }
}
