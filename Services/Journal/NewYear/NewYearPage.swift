import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The page of proposals for each class of a new year, with links to its timetable (MV-11, step 8).
struct NewYearPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let title: String
        /// The proposal's summary: `из 7 «Б» · 14 учителей · 4 подгруппы · 9 планов`.
        let detail: String
        let address: String
        let isTaken: Bool
        /// How many subjects have no teacher; nil for none.
        let trouble: String?
    }

    static let template = "new-year/school"
    let title: String
    let section = "groups"
    /// The new school year, as `2027/2028`; nil until a change of year is applied.
    let year: String?
    let saved: String?
    let address: String
    let yearChange: String
    let nextTerms: String
    let needsTerms: Bool
    let classes: [Row]
    /// The message that counts the classes whose proposals are not accepted yet; nil when all are.
    let waiting: String?
    /// The classes without a timetable; nil when all have one.
    let withoutWeek: String?
    /// The address of the form that copies last year's timetable; nil while no class can use it.
    let keepWeek: String?
    let timetableFile: String
    let timetableLines: String
}

extension NewYearPage {
    init(for visit: Visit, _ database: Database) async throws {
        let school = try visit.uuid("school")
        let proposal = try await database.read { try NewYearProposal.latest(at: school, in: $0) }
        let all = proposal?.classes ?? []
        let open = all.count { !$0.isTaken }
        let bare = all.filter { !$0.hasWeek }
        title = visit.tr("Groups and teachers of the new year")
        year = proposal.map { "\($0.change.year + 1)/\($0.change.year + 2)" }
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        address = Routes.address("/journal/schools/{school}/new-year", school)
        yearChange = Routes.address("/identity/schools/{school}/year-change", school)
        nextTerms = Routes.address("/journal/schools/{school}/school-year/next", school)
        needsTerms = proposal?.hasTerms == false
        classes = all.map { Self.row($0, proposal?.books(of: $0) ?? [], visit) }
        waiting = open == 0 ? nil : visit.trn(open, "%d class waits for its teachers.", "%d classes wait for their teachers.")
        withoutWeek = bare.isEmpty ? nil : visit.tr("No timetable yet: %@.", bare.map(\.record.name.compact).joined(separator: ", "))
        keepWeek =
            bare.contains { $0.isTaken && !$0.oldWeek.isEmpty } ? Routes.address("/journal/schools/{school}/new-year/week", school) : nil
        timetableFile = Routes.address("/journal/schools/{school}/timetable-files", school)
        timetableLines = Routes.address("/journal/schools/{school}/timetable-lines", school)
    }

    private static func row(_ one: NewYearProposal.NewClass, _ books: [NewYearProposal.Book], _ visit: Visit) -> Row {
        let named = books.filter { one.isTaken ? $0.teacher?.reason == .entered : $0.teacher != nil }
        let teachers = Set(named.compactMap(\.teacher?.id)).count
        let lacking = books.count - named.count
        let (groups, plans) = one.isTaken ? (0, 0) : (books.count { !$0.pupils.isEmpty }, books.count { $0.plan != nil })
        let detail: [String?] = [
            NewClassPage.origin(of: one, visit), visit.tr("teachers: %@", teachers), groups == 0 ? nil : visit.tr("subgroups: %@", groups),
            plans == 0 ? nil : visit.tr("plans: %@", plans),
        ]
        return Row(
            title: one.record.name.text, detail: detail.compactMap(\.self).joined(separator: " · "),
            address: one.isTaken
                ? Routes.address("/journal/classes/{class}/groups", one.record.id)
                : Routes.address("/journal/classes/{class}/new-year", one.record.id),
            isTaken: one.isTaken, trouble: lacking == 0 ? nil : visit.tr("no teacher: %@", lacking))
    }
}
