import Directory
import Events
import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// Makes the table cells that say from or to where pupils moved, and by which order.
struct MoveWords {
    let orders: PupilOrders
    private let visit: Visit
    private let school: UUID
    private let classes: [UUID: String]
    private let otherSchools: [UUID: String]

    init(_ moves: [PupilMovement.Move], _ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws {
        let elsewhere = Set(moves.compactMap(\.other?.schoolID)).subtracting([scope.school.id])
        let schools = elsewhere.isEmpty ? [] : try Directory.schools(elsewhere.sorted(), in: tx)
        self.visit = visit
        orders = try PupilOrders(of: moves.map(\.personID), school: scope.school.id, in: tx)
        school = scope.school.id
        classes = Dictionary(scope.schoolClasses.map { ($0.id, $0.name.text) }, uniquingKeysWith: { $1 })
        otherSchools = Dictionary(schools.map { ($0.id, $0.name) }, uniquingKeysWith: { $1 })
    }

    func line(of move: PupilMovement.Move) -> PupilOrder? {
        orders.behind(move.personID, isArrival: move.isArrival, move.classID, on: move.day)
    }

    func className(of move: PupilMovement.Move) -> ReportCell { .text(classes[move.classID]) }

    /// Returns the cell with the number and date of a move's order; empty while it has none.
    func order(of move: PupilMovement.Move) -> ReportCell { .text(line(of: move)?.paper?.words(visit)) }

    /// Returns the cell that says from or to where a pupil moved: a class, another school, or why there is neither.
    func other(of move: PupilMovement.Move) -> ReportCell {
        if let other = move.other, other.schoolID == school { return .text(classes[other.classID]) }
        let line = line(of: move)
        if let named = line?.elsewhere ?? move.other.flatMap({ otherSchools[$0.schoolID] }) { return .text(named) }
        if line?.finishesSchool == true { return .text(visit.tr("finished school")) }
        return .text(line?.reason == .familyEducation ? visit.tr("education in the family") : nil)
    }

    /// The columns beside a pupil's name in a list of arrivals or of departures.
    static func columns(isArrival: Bool, _ visit: Visit) -> [TableColumn] {
        [
            TableColumn(visit.tr("Date"), .figure), TableColumn(isArrival ? visit.tr("From where") : visit.tr("To where")),
            TableColumn(visit.tr("Order no.")),
        ]
    }

    func cells(of move: PupilMovement.Move) -> [ReportCell] { [.day(move.day), other(of: move), order(of: move)] }
}

/// The lists of moves, by day and surname (MV-7).
struct MoveTables {
    let words: MoveWords
    private let scope: ReportScope
    private let visit: Visit
    /// Each pupil's position when sorted by surname.
    private let places: [UUID: Int]

    init(_ moves: [PupilMovement.Move], _ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws {
        let sorted = try ReportNames.sorted(Array(Set(moves.map(\.personID))), in: tx)
        words = try MoveWords(moves, scope, visit, in: tx)
        self.scope = scope
        self.visit = visit
        places = Dictionary(zip(sorted, 0...), uniquingKeysWith: { $1 })
    }

    func table(_ title: String, _ moves: [PupilMovement.Move]) -> ReportTable {
        let titles = [visit.tr("Pupil"), visit.tr("Date of birth"), visit.tr("Class"), visit.tr("Arrived on"), visit.tr("From where")]
        let leaving = [visit.tr("Left on"), visit.tr("To where")]
        let hasArrivals = moves.contains(where: \.isArrival)
        let hasLeavers = moves.contains { !$0.isArrival }
        let rows = sorted(moves).map { move in
            let said: [ReportCell] = [.day(move.day), words.other(of: move)]
            let nothing: [ReportCell] = [.empty, .empty]
            var cells: [ReportCell] = [name(of: move), .birthday(of: move.personID), words.className(of: move)]
            if hasArrivals { cells += move.isArrival ? said : nothing }
            if hasLeavers { cells += move.isArrival ? nothing : said }
            return ReportRow(cells + [words.order(of: move)])
        }
        let columns = titles.prefix(hasArrivals ? 5 : 3) + (hasLeavers ? leaving : []) + [visit.tr("Order no.")]
        return ReportTable(title, columns: columns.map { TableColumn($0) }, rows: rows)
    }

    func table(betweenClasses arrivals: [PupilMovement.Move]) -> ReportTable {
        let titles = [visit.tr("Pupil"), visit.tr("Day"), visit.tr("From where"), visit.tr("To where"), visit.tr("Order no.")]
        return ReportTable(
            visit.tr("Moves between classes"), columns: titles.map { TableColumn($0) },
            rows: sorted(arrivals).map {
                ReportRow([.pupil($0.personID), .day($0.day), words.other(of: $0), words.className(of: $0), words.order(of: $0)])
            })
    }

    /// Returns the pupil's name cell; for whoever keeps orders it links to the papers of one who has left the school.
    private func name(of move: PupilMovement.Move) -> ReportCell {
        let keepsOrders: Bool = scope.isHead || [.school, .parallel].contains(scope.level.kind)
        let hasLeft = keepsOrders && !move.isArrival && move.other?.schoolID != scope.school.id
        return ReportCell.pupil(move.personID)
            .opening(hasLeft ? Routes.address("/journal/schools/{school}/leavers/{pupil}", scope.school.id, move.personID) : nil)
    }

    private func sorted(_ moves: [PupilMovement.Move]) -> [PupilMovement.Move] {
        moves.sorted { ($0.day, places[$0.personID] ?? 0) < ($1.day, places[$1.personID] ?? 0) }
    }
}
