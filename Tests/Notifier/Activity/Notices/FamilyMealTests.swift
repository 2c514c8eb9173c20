import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier
@testable import Web

@Suite("What a family is told of meals", .database(NotifierService.migrations)) struct FamilyMealTests {
    let school = SchoolOfTests()

    private func hear(isWanted: Bool, atMinute minute: Int) async throws {
        let change = PupilChangedMeal(
            personID: school.masha, schoolID: school.school, meal: "lunch", day: school.day + 3, isStanding: true,
            isWanted: isWanted, at: school.at(10, minute))
        try await school.database.transaction { try WhenPupilChangesMeal.react(to: Received(change), in: $0) }
    }

    private func home(of reader: UUID) async throws -> String {
        try await school.withClient { [school] in try await school.get($0, "/notifier/home", reader).1 }
    }

    @Test("the mother reads that her daughter has cancelled her lunches, unless they were put back at once")
    func changedByPupil() async throws {
        try await school.open()
        for _ in 1...2 { try await hear(isWanted: false, atMinute: 1) }
        try await expect(home(of: school.mother).contains(/Сама отменила обед на все дни с 23\sноября/))
        for reader in [school.masha, school.aunt] { try await expect(!home(of: reader).contains("Сама отменила")) }
        try await expectEqual(school.notices().map { AlertKind($0) }, [.money])
        try await hear(isWanted: true, atMinute: 2)
        try await hear(isWanted: false, atMinute: 1)
        try await expect(school.notices().isEmpty)
        try await hear(isWanted: false, atMinute: 3)
        try await expectEqual(school.notices().count, 1)
    }

    @Test("a sum is the family's share, without the budget's part and subsidies") func share() {
        expectEqual(
            WhenSomethingHappens.notice(of: SaleCompleted.example, version: 1).listedAmount, Money(kopecks: 7_450))
        guard case .refusal(let bill, _, _, _) = WhenSomethingHappens.notice(of: SaleRefused.example, version: 1).facts
        else {
            Issue.record("a refused sale is no refusal")
            return
        }
        expectEqual(bill.amount, Money(kopecks: 8_450))
    }
}
