import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// The times whose passages Access may have lost. The gates have been told that those arrived, and will not send them again.
struct LostPeriods: Sendable {
    /// People pass the gates this long before the first lesson and after the last.
    private static let margin: TimeInterval = 3600
    /// The school hours of a building whose timetable is not known, as right after a restore.
    private static let usualMinutes: Range<Int> = (8 * 60)..<(19 * 60)

    private let periods: [DateInterval]

    /// Reads the periods that may touch the day of a moment.
    init(around moment: Date, in tx: borrowing Transaction) throws {
        periods = try LostWrites.periods(endingAfter: moment - 86_400, in: tx)
    }

    /// Returns the buildings with their moments held at the start of a loss that overlaps their school hours of the moment's day.
    func holding(
        _ buildings: [PassagesConfirmed.Building], of school: SchoolRecord, at moment: Date, in tx: borrowing Transaction
    ) throws -> [PassagesConfirmed.Building] {
        let day: Day = school.zone.day(of: moment)
        guard periods.contains(where: { $0.end > school.zone.start(of: day) }) else { return buildings }
        let minutes: [UUID: Range<Int>] = try Self.schoolMinutes(of: school, on: day, in: tx)
        return buildings.map { building in
            guard let own: Range<Int> = minutes[building.buildingID] else { return building }
            let midnight: Date = school.zone.start(of: day)
            let hours = DateInterval(
                start: midnight + TimeInterval(own.lowerBound * 60) - Self.margin,
                end: midnight + TimeInterval(own.upperBound * 60) + Self.margin)
            let starts: [Date] = periods.filter(hours.intersects).map(\.start)
            return PassagesConfirmed.Building(buildingID: building.buildingID, completeUntil: starts.reduce(building.completeUntil, min))
        }
    }

    /// Returns from the first lesson to the last lesson or meeting of each building that has any on a day, listed or not.
    private static func schoolMinutes(of school: SchoolRecord, on day: Day, in tx: borrowing Transaction) throws -> [UUID: Range<Int>] {
        let rows: [(UUID, JSON<[PupilsDay.Lesson]>, JSON<[PupilsDay.Lesson]>)] = try tx.rows(
            "select class_id, lessons, meetings from class_hours where school_id = \(school.id) and day = \(day)",
            as: UUID.self, JSON<[PupilsDay.Lesson]>.self, JSON<[PupilsDay.Lesson]>.self)
        let buildings: Set<UUID> = Set(school.buildings.map(\.id) + [school.id])
        let isKnown: Bool = rows.contains { !$0.1.value.isEmpty }
        let calendar: SchoolDays = try Directory.schoolDays(of: school.id, in: tx)
        let isUsual: Bool = !isKnown && calendar.isSchoolDay(day)
        return buildings.reduce(into: [:]) { found, building in
            // A group's meeting names no building.
            let held: [PupilsDay.Lesson] = rows.flatMap { (school.buildingID(ofClass: $0.0) == building ? $0.1.value : []) + $0.2.value }
            let ends: [Int] = held.flatMap { [$0.starts.minutes, $0.ends.minutes] }
            let unlisted: [Int] = calendar.classesWithoutTimetable(on: day).filter { school.buildingID(ofClass: $0) == building }
                .compactMap { calendar.learningDay(day, of: $0).unlistedHours }.flatMap { [$0.lowerBound.minutes, $0.upperBound.minutes] }
            let all: [Int] = ends + unlisted + (isUsual ? [usualMinutes.lowerBound, usualMinutes.upperBound] : [])
            if let first = all.min(), let last = all.max() { found[building] = first..<last }
        }
    }
}
