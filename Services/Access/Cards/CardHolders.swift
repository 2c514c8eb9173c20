import Directory
import Events
import Foundation
import Kernel
import Postgres
import Tables

/// Finds the people whom an imported list of cards names: by roster number, or by name and class.
struct CardHolders: Sendable {
    enum Found: Equatable {
        case one(UUID)
        /// Several people fit; the sentence says what would tell them apart.
        case several(Sentence)
        case nobody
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
            let readings: [PersonName] = WrittenName(written).readings
            guard let name = readings.first(where: { !people(called: $0, in: className).isEmpty }) else { return .nobody }
            let alike: [Person] = people(called: name, in: className)
            guard alike.count > 1 else { return alike.first.map { Found.one($0.id) } ?? .nobody }
            return .several(Self.advice(about: alike, hasPatronymic: name.patronymic != nil))
        }
    }

    private func people(called name: PersonName, in className: ClassName?) -> [Person] {
        let patronymic: String? = name.patronymic?.folded
        return (names[name.listed.folded] ?? []).filter { person in
            // What is not said contradicts nothing.
            (className == nil || person.className == className)
                && (patronymic == nil || person.name.patronymic.map { $0.folded == patronymic } ?? true)
        }
    }

    private static func advice(about alike: [Person], hasPatronymic: Bool) -> Sentence {
        if Set(alike.map(\.className)).count > 1 {
            return Sentence("Several people are called so: write the class, or the number of the lists.")
        }
        if !hasPatronymic, Set(alike.compactMap { $0.name.patronymic?.folded }).count > 1 {
            return Sentence("Several people have this surname and name: add the patronymic, or write the number.")
        }
        return Sentence("Neither class nor patronymic tells these namesakes apart: write the number of the lists.")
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
