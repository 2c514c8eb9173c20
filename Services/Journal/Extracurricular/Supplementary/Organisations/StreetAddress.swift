import Foundation
import Kernel

/// An address as people write it, «г. Речной, ул. Лесная, д. 12, кв. 3», read as far as is needed to find neighbours.
struct StreetAddress: Sendable, Equatable {
    /// The place names before the house number, the street's name last: «речной», «лесная».
    let names: [String]
    /// The kind of street, such as «улица» or «переулок»; nil when the address omits it.
    let kind: String?
    let house: Int?

    private static let kinds = [
        "ул": "улица", "улица": "улица", "пер": "переулок", "переулок": "переулок", "пр": "проспект", "просп": "проспект",
        "проспект": "проспект", "проезд": "проезд", "бул": "бульвар", "бульвар": "бульвар", "ш": "шоссе", "шоссе": "шоссе",
        "пл": "площадь", "площадь": "площадь", "наб": "набережная", "набережная": "набережная", "мкр": "микрорайон",
        "микрорайон": "микрорайон",
    ]
    /// The words to ignore, such as «город» and «дом», and the leftovers of «пр-т» and «1-я».
    private static let fillers: Set = [
        "г", "город", "с", "село", "п", "пос", "поселок", "район", "обл", "область", "д", "дом", "им", "имени", "т", "кт", "я", "й", "ая",
    ]
    /// The words that begin a location inside a house, such as a flat; the text from there on is ignored.
    private static let inner: Set = ["кв", "квартира", "корп", "корпус", "стр", "строение", "офис", "каб", "кабинет", "подъезд", "этаж"]

    /// Parses an address; nil for a text that names no street.
    init?(_ text: String) {
        var words = Array(text.foldedWords.prefix { !Self.inner.contains($0) }.filter { !Self.fillers.contains($0) })
        func isNumber(_ word: String) -> Bool { word.first?.isNumber ?? false }
        // The house is the first of the numbers and single letters at the end: «12/2», «12 а». The 8 of «8 Марта» is a name.
        let end = words.reversed().prefix { isNumber($0) || $0.count == 1 }.reversed()
        house = end.first(where: isNumber).flatMap { Int($0.prefix(while: \.isNumber).prefix(4)) }
        words.removeLast(end.count)
        var said = words.compactMap { Self.kinds[$0] }
        var names = words.filter { Self.kinds[$0] == nil }
        // «Набережная» is a street's whole name, unless another name stands in the same part of the address.
        let isAlone = text.split(separator: ",").contains { part in
            part.foldedWords.filter { !isNumber($0) && !Self.fillers.contains($0) && Self.kinds[$0] != "улица" } == ["набережная"]
        }
        if isAlone {
            said.removeAll { $0 == "набережная" }
            names.append("набережная")
        }
        guard !names.isEmpty else { return nil }
        self.names = names
        kind = said.last
    }

    /// Whether both lie in one street. One may name the town where the other does not.
    func sharesStreet(with other: StreetAddress) -> Bool {
        (kind == nil || other.kind == nil || kind == other.kind) && zip(names.reversed(), other.names.reversed()).allSatisfy { $0 == $1 }
    }

    /// The distance in kilometres beyond which two organisations count as being in different streets of one name.
    private static let longestStreet = 10.0

    /// Returns the organisation in this street with the nearest house number.
    /// The result is nil when there is none, or when the street's name may belong to two towns.
    func neighbour(among organisations: [Organisation]) -> Organisation? {
        let inStreet = organisations.compactMap { one -> (organisation: Organisation, place: Coordinates, house: Int?)? in
            guard let place = one.place, let address = StreetAddress(one.address), sharesStreet(with: address) else { return nil }
            return (one, place, address.house)
        }
        let town = Set(names.dropLast())
        let inTown = inStreet.filter { !town.isDisjoint(with: $0.organisation.municipality.foldedWords) }
        let candidates = inTown.isEmpty ? inStreet : inTown
        func housesAway(_ other: Int?) -> Int { house.flatMap { house in other.map { abs($0 - house) } } ?? .max }
        guard let nearest = candidates.min(by: { housesAway($0.house) < housesAway($1.house) }),
            candidates.allSatisfy({ $0.place.kilometres(to: nearest.place) <= Self.longestStreet })
        else { return nil }
        return nearest.organisation
    }
}
