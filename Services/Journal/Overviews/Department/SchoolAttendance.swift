import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A school's attendance on a day, in the scope `town` of the API. It hides and leaves out what the officer's page does.
struct SchoolAttendance: APIRow {
    private let school: UUID
    private let day: Day
    private let countedAt: Date
    private let sum: AttendanceSum

    static let fields: [APIField<Self>] = [
        APIField("id", "The identifier of this school and day.") { UUID.derived(from: $0.school, $0.day.iso) },
        APIField("school_id", "The school.") { $0.school },
        APIField("day", "The school's day.") { $0.day },
        APIField("is_day_off", "Whether nobody has a school day.") { $0.sum.isFree },
        APIField("expected", "The pupils who have lessons at school.") { $0.sum.expected },
        APIField("recorded", "The expected pupils whose presence or absence is known; null without data.") { $0.attendance?.recorded },
        APIField("present", "The recorded pupils who have come; null without data.") { $0.attendance?.present },
        APIField("ill_at_least", "The ill pupils; 1 if there are one to four, and null without data.") { $0.illness?.leastIll },
        APIField("ill_at_most", "The ill pupils; 4 if there are one to four, and null without data.") { $0.illness?.mostIll },
        APIField("ill_among", "The pupils with a school day, at school or at home; null without data.") { $0.illness?.illAmong },
        APIField("classes_at_home", "The classes that stay at home, as in a quarantine.") { $0.sum.classesAtHome },
        APIField("counted_at", "When the pupils were counted.") { $0.countedAt },
    ]

    var cursor: APICursor { APICursor(day: day, id: school) }

    private var attendance: AttendanceSum? { sum.hasAttendance ? sum : nil }
    private var illness: AttendanceSum? { sum.hasIllness ? sum : nil }

    static func add(to book: inout RouteBook) {
        book.list(
            "/journal/api/v1/municipalities/{municipality}/attendance", .town, operation: "list_town_attendance",
            summary: """
                The attendance of the schools that the municipality had on each day, by day and school. \
                A day without data has no row. Counts are kept for \(CountAttendance.keptDays) days.
                """,
            parameters: [.period], rows: { try page($0, in: $1) })
    }

    private static func page(_ request: APIRequest, in tx: borrowing Transaction) throws -> [SchoolAttendance] {
        let town: UUID = request.schoolID
        let schools: [SchoolRecord] = try Directory.teachingSchools(ofMunicipality: town, during: request.days, in: tx)
        let byID: [UUID: SchoolRecord] = Dictionary(schools.map { ($0.id, $0) }) { $1 }
        let rows: [SchoolAttendance] = try StoredAttendance.all(of: schools.map(\.id), from: request.days.lowerBound, in: tx)
            .filter { request.days.contains($0.day) && $0.count.pupils != nil }
            .filter { byID[$0.school]?.isOpen(inMunicipality: town, on: $0.day) ?? false }
            .map { SchoolAttendance(school: $0.school, day: $0.day, countedAt: $0.countedAt, sum: AttendanceSum([$0.count])) }
        return request.page(among: rows)
    }
}
