import Directory
import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Canteen

@Suite("The buyer whom the cashier chose", .database(CanteenService.migrations)) struct ChosenBuyerTests {
    private let canteen = CanteenOfTests()

    @Test("keeps the number that tells him from a classmate of the same name") func namesake() async throws {
        try await canteen.open()
        let twins = [UUID.v7(), UUID.v7()].sorted()
        let names = try await canteen.database.transaction { [canteen] tx -> [String] in
            for (id, number) in zip(twins, 7...) {
                let person = PersonChanged(
                    personID: id, version: 1, name: PersonName(surname: "Белов", given: "Олег", patronymic: "Ильич"),
                    gender: .male, accent: .sea, schoolID: canteen.school, isPupil: true)
                let pupil = PupilChanged(
                    personID: id, version: 1, schoolID: canteen.school, classID: canteen.ownClass,
                    accountNumber: "027000000\(number)", pupilCode: "I44F2EUE\(number)", ended: false)
                try Directory.apply([Told(person)], in: tx)
                try Directory.apply([Told(pupil)], in: tx)
            }
            return try twins.map { id in
                guard case .one(let child) = try FindBuyer.person(id, school: canteen.school, at: canteen.now, in: tx) else { return "" }
                return child.listedName
            }
        }
        expectEqual(names, ["Белов Олег Ильич (1)", "Белов Олег Ильич (2)"])
    }
}
