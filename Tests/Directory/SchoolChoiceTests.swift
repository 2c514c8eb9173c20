import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Directory

@Suite("The school that a command names", .database(Migrations.messaging, DirectoryParts.migrations)) struct SchoolChoiceTests {
    private let database = TestDatabase.current.database

    private func add(_ name: String, code: String?) async throws -> UUID {
        let school = SchoolChanged(
            schoolID: .v7(), version: 1, name: name, timeZone: "Europe/Moscow", modules: [], contacts: [], code: code)
        try await database.transaction { try Directory.apply([Told(school, epoch: 1, at: Date())], in: $0) }
        return school.schoolID
    }

    private func chosen(_ typed: String?) async throws -> Result<UUID, SchoolChoice.Refusal> {
        let choice = try await database.read { try SchoolChoice(in: $0) }
        return Result { () throws(SchoolChoice.Refusal) in try choice.school(typed) }
    }

    @Test("A code, a name or an identifier chooses one school, and whatever means several is refused") func choice() async throws {
        let first = try await add("Школа № 1", code: "north")
        try await expectEqual(chosen(nil), .success(first))
        let second = try await add("Школа № 1", code: "south")
        let lyceum = try await add("Лицей", code: nil)
        let namedLikeCode = try await add("north", code: "n")
        for (typed, school) in [("south", second), ("Лицей", lyceum), ("n", namedLikeCode), (first.text, first)] {
            try await expectEqual(chosen(typed), .success(school), "\(typed)")
        }
        let refused: [(String?, isUnknown: Bool, offered: String)] = [
            (nil, false, "south («Школа № 1»)"), ("Школа № 1", false, "south"), ("north", false, first.text), ("west", true, lyceum.text),
        ]
        for (typed, isUnknown, offered) in refused {
            guard case .failure(let refusal) = try await chosen(typed) else {
                Issue.record("\(typed ?? "no option") chose a school")
                continue
            }
            expect(refusal.isUnknown == isUnknown && refusal.description.contains(offered), "\(refusal)")
        }
    }
}
