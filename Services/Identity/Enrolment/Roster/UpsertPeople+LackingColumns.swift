import Foundation
import Kernel
import Postgres

extension UpsertPeople {
    /// A column that a list of people may lack, by its place in a line's fingerprint.
    enum Detail: Int, Sendable {
        case patronymic = 2
        case gender, room
    }

    private struct Stored {
        let name: PersonName
        let gender: Gender?
        let room: String
        let lastLine: [Substring]
    }

    /// Returns the entries with the stored values in place of the columns that their list lacks.
    func completedEntries(in tx: borrowing Transaction) throws -> [Entry] {
        let numbers: [String] = entries.filter { !$0.lacking.isEmpty }.map(\.number)
        guard !numbers.isEmpty else { return entries }
        let found: [(String, Stored)] = try tx.records(
            """
            select n.number, p.surname, p.given_name, p.patronymic, p.gender, coalesce(p.room, '') as room,
                coalesce(p.roster_line, '') as last_line
            from list_number n join person p on p.id = n.person_id where n.school_id = \(school) and n.number = any(\(numbers))
            """
        ) { row in
            let stored: Stored = try Stored(
                name: row.name(), gender: Gender(rawValue: row["gender"]), room: row["room"],
                lastLine: Self.parts(of: row["last_line"]))
            return (try row["number"], stored)
        }
        let known: [String: Stored] = Dictionary(found) { first, _ in first }
        return entries.map { entry in known[entry.number].map { Self.completed(entry, from: $0) } ?? entry }
    }

    private static func completed(_ listed: Entry, from stored: Stored) -> Entry {
        var entry: Entry = listed
        var line: [Substring] = parts(of: listed.fingerprint)
        // Under another given name the stored patronymic and gender may be somebody else's, or come from a misread name.
        let isSameName: Bool = stored.name.given == listed.name.given || stored.lastLine.dropFirst().first == line.dropFirst().first
        for detail in listed.lacking where detail == .room || isSameName {
            switch detail {
            case .patronymic:
                entry.name = PersonName(surname: listed.name.surname, given: listed.name.given, patronymic: stored.name.patronymic)
            case .gender: entry.gender = stored.gender ?? listed.gender
            case .room: entry.room = stored.room
            }
            if detail.rawValue < min(line.count, stored.lastLine.count) { line[detail.rawValue] = stored.lastLine[detail.rawValue] }
        }
        entry.fingerprint = line.joined(separator: "|")
        return entry
    }

    private static func parts(of fingerprint: String) -> [Substring] { fingerprint.split(separator: "|", omittingEmptySubsequences: false) }
}
