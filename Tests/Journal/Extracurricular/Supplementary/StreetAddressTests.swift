import Foundation
import Support
import Testing

@testable import Journal
@testable import JournalSupplementary

@Suite("Addresses as people write them") struct StreetAddressTests {
    private static let organisations = [
        ("Лесная улица, 2", "Речной район", 55.70), ("ул. Лесная, д. 40, корп. 2", "Речной район", 55.71),
        ("Лесной пер., 7", "Речной район", 55.72), ("г. Речной, Набережная, 5", "Речной район", 55.73),
        ("ул. 8 Марта, 1", "Речной район", 55.74), ("пр-т Ленина, 10", "Речной район", 55.75),
        ("проспект Ленина 12", "Заречный район", 56.5),
        ("", "Речной район", 55.76),
    ].map { Organisation(id: UUID(), address: $0, place: Coordinates($2, 37.6), municipality: $1, isOpen: true) }

    @Test(
        "SE-10: an address lies where the organisation with the nearest house of its street does",
        arguments: [
            ("Лесная 5", 0), ("улица ЛЕСНАЯ, дом 33а, кв. 1", 1), ("143000, г. Речной, ул. Лесная, 38/2", 1), ("переулок Лесной 1", 2),
            ("ул. Набережная 70", 3), ("8 марта 15", 4), ("Речной, пр. Ленина, 12", 5), ("г. Заречный, Ленина 10", 6),
        ])
    func placed(typed: String, index: Int) {
        expectEqual(StreetAddress(typed)?.neighbour(among: Self.organisations)?.address, Self.organisations[index].address)
    }

    @Test(
        "SE-10: an address is not guessed",
        arguments: [
            "Ленина 10", "ул. Ленина 10", "Лесная площадь 2", "г. Тверь, Набережная, 5", "Садовая 1", "у бабушки", "12", "", "кв. 5",
            "٣ ½ 99999999999999999999",
        ])
    func unplaced(typed: String) {
        expectNil(StreetAddress(typed)?.neighbour(among: Self.organisations))
    }
}
