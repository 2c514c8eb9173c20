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
    }

    static let template = "school/absent"
    let title: String
    let section = "school"
    let back: String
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
        let present = try await database.read { tx in
            let classes = try Directory.classes(ofSchool: school, in: tx).filter { grade == nil || $0.name.grade == grade }
            return ClassPresence.of(classes, try ClassToday.of(classes, on: visit.today, visit.zone, in: tx), visit)
        }
        title = grade.map { visit.tr("Who is absent: grade %@", $0) } ?? visit.tr("Who is absent")
        back = SchoolTodayPage.address(school)
        let presence: SchoolPresence? = SchoolPresence(present, of: school, visit)
        gateGap = presence?.gateGap
        shifts = presence?.shifts
        summary =
            presence.map { [$0.heading, $0.alarm].compactMap(\.self).joined(separator: "; ") }
            ?? visit.tr("There are no lessons today.")
        everybody = grade == nil ? nil : Self.address(school)
        let ordered = present.sorted { ($1.missing.count, $0.record.name) < ($0.missing.count, $1.record.name) }
        classes = ordered.enumerated().map { place, one in
            Row(
                name: one.record.name.text, share: ClassPresence.share(of: [one], visit),
                ofOtherShift: one.ofOtherShift == 0 ? nil : one.ofOtherShift,
                alarm: one.missing.isEmpty ? nil : visit.tr("without a reason: %@", one.missing.count),
                missing: one.missing.map(\.listedName).joined(separator: ", "),
                excused: one.excused.map(\.listedName).joined(separator: ", "),
                gone: one.gone.isEmpty ? nil : one.gone.map(\.listedName).joined(separator: ", "),
                unheard: [0, one.all].contains(one.unheard.count) ? nil : one.unheard.map(\.listedName).joined(separator: ", "),
                unclear: one.unclear.isEmpty ? nil : one.unclear.map(\.listedName).joined(separator: ", "),
                atHome: one.atHome.count == one.size ? "" : one.atHome.map(\.listedName).joined(separator: ", "),
                address: one.address, isOpen: grade != nil || place < Self.maximumOpen && !one.missing.isEmpty)
        }
    }
}
