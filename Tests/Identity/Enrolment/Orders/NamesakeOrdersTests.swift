import Foundation
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

@Suite("Two Белов Олег Ильич in one class", .database(School.migrations)) struct NamesakeOrdersTests {
    private let school = School(database: TestDatabase.current.database)

    @Test("the form of an order and the search number them, also where one is shown alone")
    func numbered() async throws {
        try await school.office { [school] office in
            let home = try await school.classID("7Б")
            let twins = try await school.database.transaction { tx in
                try tx.execute("update pupil set class_id = \(home)")
                return try tx.rows(
                    """
                    update person set surname = 'Белов', given_name = 'Олег', patronymic = 'Ильич'
                    where id in (select person_id from pupil order by person_id limit 2) returning id
                    """, as: UUID.self)
            }
            let second = try #require(twins.max())
            let form = "\(office.path)/orders/new?kind=leaving"
            for address in ["\(form)&from=\(home.text)", "/identity/search?q=7%D0%91"] {
                let body = try await office.browser.get(address).body
                #expect(body.contains("Белов Олег Ильич (1)") && body.contains("Белов Олег Ильич (2)"), "\(address)")
            }
            let alone = try await office.browser.get("\(form)&pupil=\(second.text)").body
            #expect(alone.contains("Белов Олег Ильич (2)") && !alone.contains("Ильич (1)"))
        }
    }
}
