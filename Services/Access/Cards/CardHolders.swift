import Directory
import Events
import Foundation
import Kernel
import Postgres
import Tables

/// Finds the people whom an imported list of cards names: by roster number, or by name and class.
struct CardHolders: Sendable {
    enum Found: Equatable {
        case one(UUID), several, nobody
    }

    private struct Person: Sendable {
        let id: UUID
        let name: PersonName
        let className: ClassName?
    }

    private let numbers: [String: UUID]
    /// The school's people by surname and given name, normalized for spelling.
    private var names: [String: [Person]] = [:]

    init(of wanted: [ImportCards.Whose], at school: UUID, in transaction: borrowing Transaction) throws {
        let numbered = wanted.compactMap { one -> String? in if case .number(let number) = one { number } else { nil } }
        numbers = try Directory.people(rosterNumbers: Set(numbered.flatMap(LostZeros.candidates)), school: school, in: transaction)
        guard numbered.count < wanted.count else { return }
        let pupils = try Directory.pupils(ofSchool: school, in: transaction).compactMap { pupil in
            pupil.name.map { Person(id: pupil.id, name: $0, className: pupil.className) }
        }
        let staff = try Directory.staff(ofSchool: school, roles: Set(Role.ofSchools), in: transaction).map {
            Person(id: $0.id, name: $0.name, className: nil)
        }
        names = Dictionary(grouping: pupils + staff) { $0.name.listed.folded }
    }

    func find(_ whose: ImportCards.Whose) -> Found {
        switch whose {
        case .number(let number): return LostZeros.find(number, in: numbers).map(Found.one) ?? .nobody
        case .name(let written, let className):
            guard let name = PersonName(written: written) else { return .nobody }
            let patronymic = name.patronymic?.folded
            let alike = (names[name.listed.folded] ?? []).filter { person in
                // What is not said contradicts nothing.
                (className == nil || person.className == className)
                    && (patronymic == nil || person.name.patronymic.map { $0.folded == patronymic } ?? true)
            }
            return alike.count > 1 ? .several : alike.first.map { Found.one($0.id) } ?? .nobody
        }
    }
}

extension CardNumberRefused {
    /// The error's English message for the user, which `ru.po` translates.
    var english: String {
        switch self {
        case .empty: "Hold the card to the reader or type its number."
        case .notANumber: "This is no card number. The ten digits on the card, or the pair with a comma, will do."
        case .tooLarge: "No card has so large a number. Check the digits."
        case .parity: "The reader misread the card. Hold it once more."
        }
    }
}
