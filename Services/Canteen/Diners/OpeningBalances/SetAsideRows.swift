import Foundation
import Kernel

/// The rows that a school's standing lists have set aside, and their recognition in a later list (IN-6).
struct SetAsideRows {
    /// A row as rows are compared.
    struct Written {
        let personID: UUID?
        /// Sorted, since the surname may stand first or last.
        let words: [String]
        let className: String
        let number: String
        let amount: Money

        init(personID: UUID?, name: String, className: String, formerNumber: String?, amount: Money) {
            self.personID = personID
            words = name.foldedWords.prefix(4).sorted()
            self.className = className.foldedWords.joined()
            number = String(OpeningRoll.withoutZeros(formerNumber ?? ""))
            self.amount = amount
        }

        init(_ row: OpeningList.Row, name: String) {
            self.init(personID: row.personID, name: name, className: row.className, formerNumber: row.formerNumber, amount: row.amount)
        }

        fileprivate var name: String { words.joined(separator: " ") }
        fileprivate var sum: String { amount == .zero ? "" : "\(amount.kopecks)" }
    }

    /// What two rows must have in common to be the same, the surest first. All rows try one before any tries the next.
    private enum Likeness: CaseIterable {
        case numberAndName, numberAndSum, nameClassAndSum, nameAndSum, nameAndClass
        case number, twoWords, wordAndSum, classAndSum, sumOfNameless

        var isSure: Bool { [.numberAndName, .numberAndSum, .nameClassAndSum, .nameAndSum, .nameAndClass].contains(self) }

        func keys(of row: Written) -> [[String]] {
            let keys: [[String]] =
                switch self {
                case .numberAndName: [[row.number, row.name]]
                case .numberAndSum: [[row.number, row.sum]]
                case .nameClassAndSum: [[row.name, row.className, row.sum]]
                case .nameAndSum: [[row.name, row.sum]]
                case .nameAndClass: [[row.name, row.className]]
                case .number: [[row.number]]
                case .twoWords: row.words.flatMap { first in row.words.filter { $0 > first }.map { [first, $0] } }
                case .wordAndSum: row.words.map { [$0, row.sum] }
                case .classAndSum: [[row.className, row.sum]]
                case .sumOfNameless: [[row.sum]]
                }
            return keys.filter { !$0.contains("") }
        }
    }

    /// How many rows with one key are tried, which bounds the time for a list of equal rows.
    private static let mostRivals: Int = 50

    /// Each row as the last list has set it aside, by its `asideID`.
    private var latest: [UUID: OpeningList.Row] = [:]
    /// The rows that Ledger has paid out, and those that a list has posted. They are still recognised, so that their money comes once.
    let paidOut: Set<UUID>
    private var posted: Set<UUID> = []
    private var postedTo: [UUID: UUID] = [:]
    /// The lists that set each row aside, and those that name each pupil. Two rows of one list are different people.
    private var listsOf: [UUID: Set<UUID>] = [:]

    /// - Parameter lists: the newest first.
    init(_ lists: [OpeningList]) {
        paidOut = Set(lists.flatMap { $0.paidOut ?? [] })
        for row in lists.reversed().filter(\.stands).flatMap(\.rows) {
            if let owner = row.personID ?? row.asideID { listsOf[owner, default: []].insert(row.listID) }
            guard let id = row.asideID else { continue }
            guard let person = row.personID else {
                latest[id] = row
                continue
            }
            postedTo[person] = id
            if !paidOut.contains(id) { posted.insert(id) }
        }
    }

    /// Whether this is the latest state of a row that no list has posted.
    func isCurrent(_ row: OpeningList.Row) -> Bool {
        row.asideID.map { !posted.contains($0) && latest[$0]?.listID == row.listID } ?? true
    }

    /// Whether a row's name is blanked, so that a list which repeats the row does not store it again.
    func isNameless(_ id: UUID) -> Bool { latest[id]?.name.isEmpty ?? false }

    /// Returns for each row of a new list the set-aside row that it is, if any. No two get the same.
    ///
    /// - Parameter isSame: decides about a set-aside row and the place of a new row that only resembles it.
    func ids(of rows: [Written], isSame: (OpeningList.Row, Int) -> Bool) -> [UUID?] {
        var found: [UUID?] = rows.map { _ in nil }
        var free: [(id: UUID, row: OpeningList.Row, written: Written)] = latest.sorted { $0.key < $1.key }
            .map { ($0.key, $0.value, Written($0.value, name: $0.value.name)) }
        var denied: [UUID: Set<Int>] = [:]
        for likeness in Likeness.allCases where !free.isEmpty {
            var places: [[String]: ArraySlice<Int>] = [:]
            for place in rows.indices where found[place] == nil {
                for key in likeness.keys(of: rows[place]) { places[key, default: []].append(place) }
            }
            free = free.filter { id, row, written in
                guard likeness != .sumOfNameless || written.words.isEmpty, likeness.isSure || row.amount != .zero else { return true }
                for key in likeness.keys(of: written) {
                    places[key] = places[key]?.drop { found[$0] != nil }
                    for place in (places[key] ?? []).prefix(Self.mostRivals) where found[place] == nil {
                        guard canBe(rows[place], written, id: id), denied[id]?.contains(place) != true else { continue }
                        if likeness.isSure || isSame(row, place) {
                            found[place] = id
                            return false
                        }
                        denied[id, default: []].insert(place)
                    }
                }
                return true
            }
        }
        // The list that has posted a pupil's row may yet be declined.
        let taken: Set<UUID?> = Set(found)
        return zip(rows, found).map { row, id in id ?? row.personID.flatMap { postedTo[$0] }.flatMap { taken.contains($0) ? nil : $0 } }
    }

    private func canBe(_ new: Written, _ old: Written, id: UUID) -> Bool {
        guard new.personID == nil || !posted.contains(id) else { return false }
        let isApart: Bool = new.personID.flatMap { listsOf[$0] }?.isDisjoint(with: listsOf[id] ?? []) ?? true
        return isApart && (new.number.isEmpty || old.number.isEmpty || new.number == old.number)
    }

    /// Returns by how much a row of a new list changes the set-aside money.
    func change(by id: UUID?, amount: Money, isPosted: Bool) -> Money {
        if let id, paidOut.contains(id) || posted.contains(id) { return .zero }
        return (isPosted ? .zero : amount) - (id.flatMap { latest[$0]?.amount } ?? .zero)
    }
}

extension OpeningList.Row {
    /// What tells a set-aside row to people, but for its sum.
    var label: String { [name, className, formerNumber ?? ""].filter { !$0.isEmpty }.joined(separator: " · ") }
}
