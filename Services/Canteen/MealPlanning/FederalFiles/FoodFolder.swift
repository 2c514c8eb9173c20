import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Spreadsheet
import Web

/// The folder `food` that the federal monitoring reads without signing in: `/canteen/food/{school}/2026-12-21-sm.xlsx`. The school's site
/// shows it under its own `/food/`.
///
/// It holds the daily menus, the cyclic menu (`tm2026-sm`), the calendar that maps dates to days of the cycle
/// (`kp2026`), and the index of the school's other resources (`findex`).
enum FoodFolder {
    static func file(_ visit: Visit, _ database: Database) async throws -> Answer {
        let school = try visit.uuid("school")
        let name = try visit.parameter("file")
        let sheet = try await database.read { tx in
            try Directory.school(school, in: tx).flatMap { try Self.sheet(name, of: $0, in: tx) }
        }
        guard let sheet else { throw Problem.notFound }
        return .bytes(try sheet.xlsx(), type: Spreadsheet.type)
    }

    static func path(_ name: String, of school: UUID) -> String { Routes.address("/canteen/food/{school}/{file}", school, name) }

    private static func sheet(_ name: String, of school: SchoolRecord, in tx: borrowing Transaction) throws -> Spreadsheet? {
        if let found = name.wholeMatch(of: /(\d{4}-\d\d-\d\d)(-sm|-ss)?\.xlsx/), let day = Day(String(found.output.1)) {
            guard try !MealCalendar.of(school.id, on: day, in: tx).isDayOff(day) else { return nil }
            let group = FoodGroup(rawValue: found.output.2.map(String.init) ?? "") ?? .main
            let meals = group.meals(of: try MenuOfDay.served(school: school.id, day: day, in: tx))
            return meals.isEmpty ? nil : DailyMenuFile(school: school.name, day: day, meals: meals).sheet
        }
        if name == "findex.xlsx" {
            let index = try FoodIndex.of(school.id, zone: school.zone, in: tx)
            return index.isThere ? FoodIndexFile(school: school.name, index: index).sheet : nil
        }
        guard let found = name.wholeMatch(of: /(tm|kp)(\d{4})(-sm|-ss)?\.xlsx/), let year = Int(found.output.2),
            let first = Day(year: year, month: 1, day: 1), let last = Day(year: year, month: 12, day: 31)
        else { return nil }
        let cycle = try CyclicMenu.of(school.id, in: tx)
        guard cycle.weeks > 0 else { return nil }
        if found.output.1 == "kp" {
            guard found.output.3 == nil else { return nil }
            let calendar = try MealCalendar.of(school.id, from: first, through: last, in: tx)
            return MealCalendarFile(school: school.name, year: year, cycle: cycle, calendar: calendar).sheet
        }
        let group = FoodGroup(rawValue: found.output.3.map(String.init) ?? "") ?? .main
        return CyclicMenuFile(
            school: school.name, group: group, cycle: cycle, answers: try FoodIndex.of(school.id, zone: school.zone, in: tx))?.sheet
    }
}
