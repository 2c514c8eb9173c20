import Directory
import Events
import Foundation
import Postgres

/// Which consents letters stand on, and which of them are not there (ID-38).
///
/// What one adult has not answered stops only what goes to him. For a child either parent decides, and the last decision counts: given by
/// one, it holds for both; taken back by one, no letter tells anybody of the child. While nobody has decided, those wait who were asked in
/// the cabinet. Of whom Identity has said nothing, he has no cabinet and was never asked there: his letters stand on the application that
/// the school has (AX-07). A pupil is asked nothing.
struct LetterConsents: Sendable {
    enum State: Sendable, Equatable {
        case given
        /// Asked for, and nobody has decided.
        case open
        case takenBack
    }

    private let states: [UUID: State]
    private let pupils: Set<UUID>

    /// - Parameter people: readers, and the children of whom letters tell.
    init(of people: [UUID], in tx: borrowing Transaction) throws {
        // Identity counts decisions by the version: none yet is 0, under whatever epoch.
        let rows = try tx.rows(
            """
            select person_id, holds, version % (1::bigint << 40) = 0 from consent
            where person_id = any(\(people)) and kind = \(ConsentKind.personalData.rawValue)
            """, as: UUID.self, Bool.self, Bool.self)
        states = Dictionary(
            rows.map { person, holds, isUndecided -> (UUID, State) in (person, holds ? .given : isUndecided ? .open : .takenBack) },
            uniquingKeysWith: { $1 })
        let open = rows.compactMap { person, holds, isUndecided in !holds && isUndecided ? person : nil }
        pupils = open.isEmpty ? [] : Set(try Directory.people(open, in: tx).values.filter(\.isPupil).map(\.id))
    }

    /// Of which of these children no letter tells anybody, the staff included.
    static func takenBack(among children: [UUID], in tx: borrowing Transaction) throws -> Set<UUID> {
        guard !children.isEmpty else { return [] }
        let consents = try LetterConsents(of: children, in: tx)
        return Set(children.filter { consents.state(of: $0) == .takenBack })
    }

    /// Nil for whoever was never asked.
    func state(of person: UUID) -> State? { states[person] }

    /// Whether nothing goes to somebody but letters about his own access.
    func stop(lettersTo reader: UUID) -> Bool {
        switch states[reader] {
        case nil, .given: false
        case .open: !pupils.contains(reader)
        case .takenBack: true
        }
    }

    /// Whether nothing that goes to a reader tells of a child.
    func stop(lettersAbout child: UUID, to reader: UUID) -> Bool {
        switch states[child] {
        case nil, .given: false
        case .open: states[reader] != nil
        case .takenBack: true
        }
    }
}
