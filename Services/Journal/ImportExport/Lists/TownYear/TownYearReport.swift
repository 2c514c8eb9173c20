import Directory
import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// A municipality's school year, and what each of its schools has done about it.
struct TownYearReport: Sendable {
    struct Row: Encodable, Sendable, Equatable {
        let id: UUID
        let name: String
        let state: TownYearStanding.State
        let words: String
        let answeredOn: Day?
        let answered: String?
    }

    let municipality: SchoolRecord
    let offer: TownYear
    /// The schools that have not decided come first. Empty until the year is entered.
    let rows: [Row]

    /// - Parameter year: nil, or a year that is not open, means the present one.
    init(for visit: Visit, year: Int?, in tx: borrowing Transaction) throws {
        let id: UUID = try visit.uuid("municipality")
        guard let record = try Directory.school(id, in: tx), record.isMunicipality else { throw Problem.notFound }
        let open: ClosedRange<Int> = TownYear.openYears(on: visit.today)
        let shown: Int = open.first { $0 == year } ?? open.lowerBound
        let schools: [SchoolRecord] = try Directory.teachingSchools(ofMunicipality: id, at: visit.now, in: tx)
        let standings: [TownYearStanding] = try TownYearStanding.all(of: schools.map(\.id), municipality: id, years: shown...shown, in: tx)
        let bySchool: [UUID: TownYearStanding] = standings.reduce(into: [:]) { $0[$1.school] = $1 }
        let all: [Row] = schools.compactMap { school in
            bySchool[school.id].map {
                Row(
                    id: school.id, name: school.name, state: $0.state, words: Self.words($0.state, visit), answeredOn: $0.answeredOn,
                    answered: $0.answeredOn?.withYear)
            }
        }
        municipality = record
        offer = try TownYear.of(id, year: shown, in: tx)
        rows = [TownYearStanding.State.waiting, .own, .taken].flatMap { state in all.filter { $0.state == state } }
    }

    func summary(_ visit: Visit) -> String {
        func count(_ state: TownYearStanding.State) -> Int { rows.count { $0.state == state } }
        return visit.tr("Taken over: %@. Own calendar: %@. Not decided: %@.", count(.taken), count(.own), count(.waiting))
    }

    func file(_ visit: Visit) throws -> Answer {
        let title: String = visit.tr("School year")
        let heading: String = "\(municipality.name), \(YearDates.title(ofYear: offer.year))"
        let schools: DataTable = DataTable(
            columns: [visit.tr("School"), visit.tr("The department's calendar"), visit.tr("Day of the decision")].map { TableColumn($0) },
            rows: rows.map { TableRow([.text($0.name), .text($0.words), $0.answeredOn.map { .day($0) } ?? .empty]) })
        let dates: DataTable = DataTable(
            columns: [visit.tr("Name"), visit.tr("First day"), visit.tr("Last day"), visit.tr("Grades")].map { TableColumn($0) },
            rows: offer.dates.entries(visit).map { TableRow([.text($0.name), .day($0.first), .day($0.last), .text($0.grades)]) })
        let sheets: [Spreadsheet] = [
            Spreadsheet(name: visit.tr("Schools"), heading: heading, table: schools),
            Spreadsheet(name: title, heading: heading, table: dates),
        ]
        return .download(try Spreadsheet.xlsx(sheets), name: "\(title) \(offer.year).xlsx", type: Spreadsheet.type)
    }

    private static func words(_ state: TownYearStanding.State, _ visit: Visit) -> String {
        switch state {
        case .waiting: visit.tr("not decided yet")
        case .own: visit.tr("keeps its own calendar")
        case .taken: visit.tr("has these dates")
        }
    }
}

extension YearDates {
    /// A term, a range of holidays or a special day, for the partial `town-year/dates` and for the file.
    struct Entry: Encodable, Sendable, Equatable {
        let name: String
        let first: Day
        let last: Day
        let days: String
        let grades: String
    }

    func entries(_ visit: Visit) -> [Entry] {
        func entry(_ name: String, _ first: Day, _ last: Day, _ grades: [Int]) -> Entry {
            Entry(
                name: name, first: first, last: last, days: first == last ? first.withYear : YearTemplate.text(first...last),
                grades: grades.isEmpty ? visit.tr("all") : GradeRange.text(grades))
        }
        let special: [Entry] = days.map { day in
            let lessons: String = day.worksAs.map { visit.tr("lessons of %@", visit.format.weekday(number: $0)) } ?? visit.tr("no lessons")
            return entry(day.name.isEmpty ? lessons : "\(day.name), \(lessons)", day.day, day.day, [])
        }
        let holidays: [Entry] = breaks.map { entry(visit.tr("Holidays within a term"), $0.first, $0.last, $0.grades) }
        return terms.map { entry($0.name, $0.first, $0.last, $0.grades) } + holidays + special
    }
}
