import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The first page of an education officer: a row for each school. Canteen and Access add their columns as fragments.
struct DepartmentPage: Page {
    struct Figures: Encodable, Sendable, Equatable {
        let expected: String
        let present: String
        /// Says how many expected pupils `present` leaves out; nil for none.
        let unrecorded: String?
        let ill: String
        let classesAtHome: String
    }

    struct Row: Encodable, Sendable, Equatable {
        let id: UUID
        let name: String
        /// The time of a count that is overdue.
        let asOf: String?
        let figures: Figures
    }

    static let template: String = "department/today"
    let title: String
    let section: String = "department"
    let municipality: String
    let day: String
    /// The time of the oldest of today's counts, for the heading and for the footer.
    let counted: String?
    let dataTime: String?
    /// The town's attendance in a sentence; nil without schools.
    let summary: String?
    let rows: [Row]
    let total: Figures
    let gaps: [String]
    let parts: [SchoolTodayPage.Part]
    let charts: [ChartDrawing]
    /// Names the schools that some day of the charts lacks.
    let chartGaps: String?
    /// Explains the starred days of the charts.
    let partialDays: String?
    /// Nil if neither today nor the earlier days have a school.
    let sheet: String?
    let empty: StateBlock?
}

extension DepartmentPage {
    /// The age at which a count is shown with its time.
    private static let overdue: TimeInterval = CountAttendance.idlePause + 900

    static func address(_ municipality: UUID) -> String { Routes.address("/journal/municipalities/{municipality}/today", municipality) }

    init(for visit: Visit, _ database: Database) async throws {
        let town: TownAttendance = try await database.read { try TownAttendance(for: visit, in: $0) }
        let id: UUID = town.municipality.id
        title = visit.tr("Schools today")
        municipality = town.municipality.name
        day = visit.format.longDate(visit.today)
        let oldest: Date? = town.schools.compactMap { town.today(at: $0)?.countedAt }.min()
        counted = oldest.map { visit.tr("counted at %@", visit.zone.timeOfDay(of: $0).text) }
        dataTime = oldest.map { visit.tr("Data as of %@.", "\(visit.format.date(visit.zone.day(of: $0))), \(visit.format.time($0))") }
        summary = town.schools.isEmpty ? nil : Self.summary(town.total, visit)
        rows = town.schools.map { school in
            let stored: StoredAttendance? = town.today(at: school)
            let late: Date? = stored.flatMap { $0.countedAt + Self.overdue < visit.now ? $0.countedAt : nil }
            return Row(
                id: school.id, name: school.name, asOf: late.map { visit.tr("counted at %@", school.zone.timeOfDay(of: $0).text) },
                figures: Figures(AttendanceSum([stored?.count]), visit))
        }
        total = Figures(town.total, visit)
        gaps = town.gaps(visit)
        let meals: SchoolTodayPage.Part = SchoolTodayPage.Part(
            title: visit.tr("Portions and menus"), fragment: Routes.address("/canteen/municipalities/{municipality}/today/line", id),
            address: Routes.address("/canteen/municipalities/{municipality}/today", id))
        let gates: SchoolTodayPage.Part = SchoolTodayPage.Part(
            title: visit.tr("Silent turnstiles"), fragment: Routes.address("/access/municipalities/{municipality}/today/line", id),
            address: Routes.address("/access/municipalities/{municipality}/today", id))
        let hasMeals: Bool = town.schools.contains { $0.has(module: "canteen") }
        let hasGates: Bool = town.schools.contains { $0.has(module: "entrance") }
        parts = (hasMeals ? [meals] : []) + (hasGates ? [gates] : [])
        let days: [TownAttendance.TownDay] = town.days
        charts = Self.charts(days, visit)
        chartGaps = charts.isEmpty ? nil : Self.gaps(days, visit)
        partialDays = charts.isEmpty ? nil : Self.partialDays(days, visit)
        sheet = town.schools.isEmpty && days.isEmpty ? nil : Routes.address("/journal/municipalities/{municipality}/today.xlsx", id)
        let none: StateBlock =
            days.isEmpty
            ? .empty(visit.tr("The municipality has no schools yet"), visit.tr("A school appears here once it has classes."))
            : .empty(visit.tr("The municipality has no open schools today"), visit.tr("The earlier days are below."))
        empty = town.schools.isEmpty ? none : nil
    }

    private static func summary(_ sum: AttendanceSum, _ visit: Visit) -> String {
        if sum.isFree { return visit.tr("There are no lessons today.") }
        guard let present = sum.presentWords(visit) else {
            return sum.hasAttendance ? visit.tr("Everybody is at home") : visit.tr("No attendance has been recorded yet")
        }
        let lacking: Int = sum.schools - sum.withAttendance
        let came: String = visit.tr("Have come: %@", present)
        guard lacking > 0 else { return came }
        let gap: String =
            lacking == 1 ? visit.tr("no data from one school") : visit.trn(lacking, "no data from %d school", "no data from %d schools")
        return came + "; " + gap
    }

    private static func charts(_ days: [TownAttendance.TownDay], _ visit: Visit) -> [ChartDrawing] {
        guard let first: Day = days.first?.day, let last: Day = days.last?.day else { return [] }
        let span: String = visit.format.days(first, last)
        func label(_ day: TownAttendance.TownDay) -> String { visit.format.date(day.day) + (day.partial.isEmpty ? "" : "*") }
        func groups(_ share: (AttendanceSum) -> Int?) -> [ReportChart.Group] {
            days.map { ReportChart.Group(label($0), values: [share($0.sum).map { $0 * 10 }]) }
        }
        // The scale of illness ends at a multiple of 10 %, so that a rise shows.
        let highest: Int = days.compactMap(\.sum.illShare).max() ?? 0
        let charts: [ReportChart] = [
            ReportChart(
                visit.tr("Illness, %@", span), series: [visit.tr("Ill pupils")], groups: groups(\.illShare),
                top: min(10000, (highest / 100 + 1) * 1000)),
            ReportChart(visit.tr("Attendance, %@", span), series: [visit.tr("Have come")], groups: groups(\.presentShare)),
        ]
        return charts.compactMap { ChartDrawing($0, visit) }
    }

    private static func partialDays(_ days: [TownAttendance.TownDay], _ visit: Visit) -> String? {
        let names: [String] = Set(days.flatMap(\.partial)).sorted()
        guard !names.isEmpty else { return nil }
        let dates: String = days.filter { !$0.partial.isEmpty }.map { visit.format.date($0.day) }.joined(separator: ", ")
        return visit.tr(
            "* On %@ some schools have data for fewer than nine in ten expected pupils: %@.", dates, names.joined(separator: "; "))
    }

    private static func gaps(_ days: [TownAttendance.TownDay], _ visit: Visit) -> String? {
        let names: [String] = Set(days.flatMap(\.lacking)).sorted()
        guard !names.isEmpty else { return nil }
        return visit.tr("Some days of the charts lack these schools, and the XLSX says which days: %@.", names.joined(separator: "; "))
    }
}

extension DepartmentPage.Figures {
    init(_ sum: AttendanceSum, _ visit: Visit) {
        let unknown: String = sum.isFree ? "—" : visit.tr("no data")
        let hasCalendar: Bool = sum.withCalendar > sum.free
        expected = sum.isFree ? visit.tr("no lessons") : hasCalendar ? "\(sum.expected)" : unknown
        present = sum.presentWords(visit) ?? (sum.hasAttendance ? "—" : unknown)
        unrecorded = sum.unrecorded == 0 ? nil : visit.tr("not recorded yet: %@", sum.unrecorded)
        ill = sum.hasIllness ? visit.tr("%@ of %@", sum.illWords(visit), sum.illAmong) : unknown
        classesAtHome = hasCalendar ? "\(sum.classesAtHome)" : unknown
    }
}
