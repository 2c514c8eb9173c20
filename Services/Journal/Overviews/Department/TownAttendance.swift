import Directory
import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// The stored attendance of a municipality's schools, today and over the last weeks.
struct TownAttendance: Sendable {
    /// One day of all schools.
    struct TownDay: Sendable {
        let day: Day
        let sum: AttendanceSum
        /// The names of the schools whose attendance and illness are unknown.
        let lacking: [String]
        /// The names of the schools that have recorded only a part of their pupils.
        let partial: [String]
    }

    private static let shownDays: Int = 28

    let municipality: SchoolRecord
    /// The schools that are the municipality's and open today.
    let schools: [SchoolRecord]
    /// The schools that were the municipality's on any of the shown days.
    private let recentSchools: [SchoolRecord]
    private let now: Date
    private let rows: [UUID: [Day: StoredAttendance]]

    init(for visit: Visit, in tx: borrowing Transaction) throws {
        let id: UUID = try visit.uuid("municipality")
        guard let record = try Directory.school(id, in: tx), record.isMunicipality else { throw Problem.notFound }
        municipality = record
        now = visit.now
        // A school's own zone may already have the next day.
        let shown: ClosedRange<Day> = (visit.today - Self.shownDays)...(visit.today + 1)
        recentSchools = try Directory.teachingSchools(ofMunicipality: id, during: shown, in: tx)
        schools = recentSchools.filter { $0.isOpen(inMunicipality: id, on: $0.zone.day(of: visit.now)) }
        let stored: [StoredAttendance] = try StoredAttendance.all(of: recentSchools.map(\.id), from: shown.lowerBound, in: tx)
        rows = stored.reduce(into: [:]) { $0[$1.school, default: [:]][$1.day] = $1 }
    }

    /// Returns the row of the day that it is in the school's own zone.
    func today(at school: SchoolRecord) -> StoredAttendance? { rows[school.id]?[school.zone.day(of: now)] }

    var total: AttendanceSum { AttendanceSum(schools.map { today(at: $0)?.count }) }

    /// The days of the last weeks on which any school is known to have learnt, the earliest first. Each has the schools of its own day.
    var days: [TownDay] {
        let last: Day = municipality.zone.day(of: now)
        return (0..<Self.shownDays).reversed().compactMap { back in
            let schools: [SchoolRecord] = recentSchools.filter { $0.isOpen(inMunicipality: municipality.id, on: last - back) }
            let counts: [AttendanceCount?] = schools.map { rows[$0.id]?[last - back]?.count }
            guard counts.contains(where: { ($0?.pupils ?? 0) > 0 }) else { return nil }
            let lacking: [String] = zip(schools, counts).filter { $1?.isAttendanceKnown != true }.map(\.0.name)
            let partial: [String] = zip(schools, counts).filter { $1?.isPartial == true }.map(\.0.name)
            return TownDay(day: last - back, sum: AttendanceSum(counts), lacking: lacking, partial: partial)
        }
    }

    /// Returns the sentences that name the schools which today's sums lack.
    func gaps(_ visit: Visit) -> [String] {
        func names(where isLacking: (AttendanceCount) -> Bool) -> String? {
            let found: [SchoolRecord] = schools.filter { isLacking(today(at: $0)?.count ?? AttendanceCount()) }
            return found.isEmpty ? nil : found.map(\.name).joined(separator: "; ")
        }
        return [
            names { $0.pupils == nil }.map { visit.tr("No sum includes these schools, which have no data: %@.", $0) },
            names { $0.pupils != nil && !$0.isAttendanceKnown }.map { visit.tr("No data on attendance or illness: %@.", $0) },
        ].compactMap(\.self)
    }

    /// Returns the file with a sheet for today's schools, and one for the last weeks.
    func file(_ visit: Visit) throws -> Answer {
        let title: String = visit.tr("Schools today")
        let figures: [TableColumn] = [
            visit.tr("Expected at school"), visit.tr("Pupils recorded"), visit.tr("Have come"), visit.tr("Attendance, %"),
            visit.tr("Ill pupils"), visit.tr("Pupils among whom the ill are counted"), visit.tr("Classes at home"),
        ].map { TableColumn($0, .figure) }
        let bySchool: [TableRow] = schools.map { school in
            let row: StoredAttendance? = today(at: school)
            let counted: TableCell = row.map { .text(school.zone.timeOfDay(of: $0.countedAt).text) } ?? .empty
            return TableRow([.text(school.name)] + Self.cells(AttendanceSum([row?.count]), visit) + [counted])
        }
        let first: DataTable = DataTable(
            columns: [TableColumn(visit.tr("School"))] + figures + [TableColumn(visit.tr("Counted at"), .mark)],
            rows: bySchool + [TableRow([.text(visit.tr("In all"))] + Self.cells(total, visit), .total)])
        let gapColumns: [TableColumn] = [visit.tr("Schools without data"), visit.tr("Schools with partial data")].map { TableColumn($0) }
        let second: DataTable = DataTable(
            columns: [TableColumn(visit.tr("Day"))] + figures + gapColumns,
            rows: days.map { day in
                let names: [TableCell] = [day.lacking, day.partial].map { .text($0.joined(separator: "; ")) }
                return TableRow([.day(day.day)] + Self.cells(day.sum, visit) + names)
            })
        let heading: String = "\(municipality.name), \(visit.format.date(visit.today))"
        let sheets: [Spreadsheet] = [
            Spreadsheet(name: title, heading: heading, table: first, factsBelow: gaps(visit).map { ($0, .empty) }),
            Spreadsheet(name: visit.tr("The last school days"), heading: heading, table: second),
        ]
        return .download(try Spreadsheet.xlsx(sheets), name: "\(title) \(visit.today).xlsx", type: Spreadsheet.type)
    }

    private static func cells(_ sum: AttendanceSum, _ visit: Visit) -> [TableCell] {
        let unknown: TableCell = .text(visit.tr("no data"))
        guard !sum.isFree else { return [.text(visit.tr("no lessons"))] + Array(repeating: .empty, count: 6) }
        let hasCalendar: Bool = sum.withCalendar > sum.free
        let share: TableCell = sum.presentShare.map { .hundredths($0 * 10) } ?? .empty
        let ill: TableCell = sum.leastIll == sum.mostIll ? .number(sum.leastIll) : .text(sum.illWords(visit))
        let attendance: [TableCell] =
            sum.hasAttendance ? [.number(sum.recorded), .number(sum.present), share] : [unknown, unknown, unknown]
        let illness: [TableCell] = sum.hasIllness ? [ill, .number(sum.illAmong)] : [unknown, unknown]
        let rest: [TableCell] = illness + [hasCalendar ? .number(sum.classesAtHome) : unknown]
        return [hasCalendar ? .number(sum.expected) : unknown] + attendance + rest
    }
}
