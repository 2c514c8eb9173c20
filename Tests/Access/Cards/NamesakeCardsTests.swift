import Directory
import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("Three Белов Олег in one class", .database(AccessService.migrations)) struct NamesakeCardsTests {
    private let school = SchoolWithLibrary()

    /// Renames three pupils; returns the two whose patronymics are the same too, in the order of their numbers.
    private func rename() async throws -> [UUID] {
        try await school.open()
        let people = zip(school.pupils, ["Ильич", "Ильич", "Петрович"]).map { id, patronymic in
            PersonChanged(
                personID: id, version: 2, name: PersonName(surname: "Белов", given: "Олег", patronymic: patronymic),
                gender: .male, accent: .sea, schoolID: school.school, isPupil: true)
        }
        try await school.database.transaction { try Directory.apply(people.map { Told($0) }, in: $0) }
        return school.pupils.prefix(2).sorted()
    }

    @Test("a pupil who is read alone keeps the label that he has in his class") func alone() async throws {
        let second = try await rename()[1]
        let place = school.school
        let readers = try await school.database.read { try Reader.these([second], at: place, in: $0) }
        expectEqual(readers[second]?.listedName, "Белов Олег Ильич (2)")
    }

    @Test(
        "a list is told what would tell them apart",
        arguments: [("Белов Олег", "add the patronymic"), ("Белов Олег Ильич", "Neither class nor patronymic")])
    func advice(name: String, words: String) async throws {
        _ = try await rename()
        let place = school.school
        let whose = ImportCards.Whose.name(name, ClassName("7Б"))
        let found = try await school.database.read { try CardHolders(of: [whose], at: place, in: $0).find(whose) }
        var advice = ""
        if case .several(let why) = found { advice = "\(why)" }
        #expect(advice.contains(words))
    }
}
