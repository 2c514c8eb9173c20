import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Identity

@Suite("Coming moves and begun days", .database(School.migrations)) struct ComingMovesTests {
    private let school: School = School(database: TestDatabase.current.database)

    private func line(of number: String, _ office: Office) async throws -> String {
        let pupil: UUID = try await school.id(number)
        let told: PupilOrderChanged? = try await office.told().last { $0.personID == pupil && !$0.ended }
        return "\(office.path)/order-lines/\(try #require(told).lineID.text)"
    }

    @Test("MV-3: an order ahead is told as it is written, redated, cancelled and carried out, and begins no day")
    func ahead() async throws {
        try await school.office { office in
            try await expectEqual(school.toldMoves("P1"), ToldMoves())
            _ = try await office.order(.otherClass, "P1", on: 3, ["class": "3А"])
            try await expectEqual(school.toldMoves("P1"), ToldMoves(coming: ["3 3А"]))
            let line: String = try await line(of: "P1", office)
            _ = try await office.browser.post(line, ["effective": (office.today + 5).iso])
            try await expectEqual(school.toldMoves("P1"), ToldMoves(coming: ["5 3А"]))
            _ = try await office.browser.post(line + "/cancellation", ["keep": ""])
            try await expectEqual(school.toldMoves("P1"), ToldMoves())

            _ = try await office.order(.leaving, "P1", on: 2, ["reason": "familysWish"])
            let child: [String: String] = ["surname": "Лосева Кира Олеговна", "birth": "03.02.2013", "number": "P9", "class": "7Б"]
            _ = try await office.order(.enrolment, on: 2, child)
            try await expectEqual(school.toldMoves("P1"), ToldMoves(coming: ["2 away"]))
            try await expectEqual(school.toldMoves("P9"), ToldMoves(coming: ["2 7Б"]))
            let seventh: UUID = try await school.classID("7Б")
            let listed: [ChildRecord]? = try await school.database.read {
                try Directory.pupils(ofClasses: [seventh], on: office.today + 2, in: $0)[seventh]
            }
            expectEqual(listed?.map(\.name?.surname), ["Ёлкин", "Лосева"])

            let job: DueOrders = DueOrders(context: JobContext(school.database, school.outbox))
            try await expectEqual(job.round(at: Date() + 3 * 86_400), 2)
            for number in ["P1", "P9"] { try await expectEqual(school.toldMoves(number), ToldMoves()) }
        }
    }

    @Test("MV-3: a move that would lapse is not told, and neither is one of an erased pupil") func lapsing() async throws {
        try await school.office { office in
            _ = try await office.order(.otherClass, "P1", on: 3, ["class": "3А"])
            let anna: UUID = try await school.id("P1")
            _ = try await office.browser.post("/identity/people/\(anna.text)/leaving")
            try await expectEqual(school.toldMoves("P1"), ToldMoves(begun: ["0 7Б"]))
            _ = try await office.browser.post("\(office.path)/leavers/\(anna.text)/return")
            try await expectEqual(school.toldMoves("P1"), ToldMoves(coming: ["3 3А"], begun: ["0 7Б"]))
            let erased: PupilChanged? = try await school.database.transaction { tx in
                try ErasePerson(personID: anna, now: Date()).run(in: tx, school.outbox)
                return try PeopleFacts.pupils(.ids([anna]), in: tx).first
            }
            expectEqual(erased?.comingMoves, [])
        }
    }

    @Test("MV-3: a day stays begun in its first class, and a late cancellation warns of what is lost")
    func begun() async throws {
        try await school.office { office in
            _ = try await office.order(.otherClass, "P1", ["class": "3А"])
            let line: String = try await line(of: "P1", office)
            let soon: String = try await office.browser.get(line).body
            #expect(soon.contains("Снова действуют") && !soon.contains("больше семи дней"))
            _ = try await office.browser.post(line + "/cancellation", ["keep": ""])
            try await expectEqual(school.toldMoves("P1"), ToldMoves(begun: ["0 7Б"]))

            _ = try await office.order(.leaving, "P2", on: -8, ["reason": "familysWish"])
            try await expectEqual(school.toldMoves("P2"), ToldMoves(begun: ["0 3А"]))
            try await school.database.execute("update order_line set done_at = done_at - interval '8 days'")
            try await expect(office.browser.get(self.line(of: "P2", office)).body.contains("больше семи дней"))

            let list: String = """
                school,class,pupil_number,surname,given_name,patronymic,gender,birth_date
                demo,3А,P3,Ёлкин,Семён,,m,2013-06-15

                """
            try await school.open([("pupils.csv", list)])
            try await expectEqual(school.toldMoves("P3"), ToldMoves(begun: ["0 7Б"]))
        }
    }

    @Test("MV-3: no day begins in a class that is entered by mistake and corrected on the same day") func corrected() async throws {
        try await school.office { office in
            let anna: UUID = try await school.id("P1")
            try await school.database.execute("update pupil set since_on = \(SchoolZone.moscow.day(of: Date())) where person_id = \(anna)")
            _ = try await office.order(.otherClass, "P1", ["class": "3А"])
            try await expectEqual(school.toldMoves("P1"), ToldMoves())
        }
    }

    @Test("MV-3: a wrong withdrawal that is cancelled leaves the family's records as they were") func kept() async throws {
        try await school.office { office in
            _ = try await school.register(
                school.registration(code: school.code(for: "G1", child: "P1", in: "7Б")))
            let tables: [String] = ["consent", "contract", "pin", "invitation", "book_entry", "guardianship", "login"]
            func rows() async throws -> [String] {
                let all: String = tables.map { "select t::text from \($0) t" }.joined(separator: " union all ")
                return try await school.database.rows("\(unescaped: all) order by 1", as: String.self)
            }
            let before: [String] = try await rows()
            _ = try await office.order(.leaving, "P1", on: -1, ["reason": "familysWish"])
            _ = try await office.browser.post(line(of: "P1", office) + "/cancellation", ["keep": ""])
            try await expectEqual(school.rights("P1")?.ended, false)
            try await expectEqual(rows(), before)
        }
    }
}
