import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Access
@testable import JournalCore

@Suite("A parent who may not take his child from school", .serialized) struct PickupRestrictionTests {
    /// What lets the boy go on a day, as Journal, Access and Notifier know it.
    private struct Ways: Equatable {
        var collectors: [String]
        var permissions: Int
        var notesAtGate: Int
        var notesThatSilenceAlerts: Int
    }

    private static func ways(on day: Day, at school: RightsSchool) async throws -> Ways {
        let boy = school.id("BOY")
        let six = school.portal.six
        let holding: SQL = "where not ended and \(day) between from_on and until_on"
        return try await Ways(
            collectors: six.member("journal").database.read {
                try PickupList.of([boy], at: school.id("demo"), on: day, in: $0)[boy]?.collectors.map(\.name).sorted() ?? []
            },
            permissions: six.member("access").database.read { try LeavePermission.of(school: school.id("demo"), on: day, in: $0).count },
            notesAtGate: school.rows(at: "access", "select id from noted_absence \(holding)", as: UUID.self).count,
            notesThatSilenceAlerts: school.rows(at: "notifier", "select id from absence_note \(holding)", as: UUID.self).count)
    }

    @Test("AF-6: his collectors, permissions and notes lapse and his other rights stay, until the office lifts it") func restricted()
        async throws
    {
        try await RightsSchool.with { school in
            let day = school.today + 1
            let pickup = "/journal/children/\(school.boy)/pickup"
            let leave = "/access/children/\(school.boy)/early-leave"
            let absence = "/journal/children/\(school.boy)/absence"
            let uncle = ["name": "Агеев Пётр", "relation": "дядя", "phone": "+7 916 123-45-67"]
            try await school.send(as: "HEAD", "/access/schools/\(school.school)/early-leave", ["grade": "11"])
            try await school.send(as: "FATHER", "\(pickup)/collectors", uncle)
            try await school.send(as: "MOTHER", "\(pickup)/collectors", uncle.merging(["name": "Белова Зоя"]) { $1 })
            try await school.send(as: "FATHER", leave, ["day": day.iso, "from": "10:00"])
            try await school.send(as: "FATHER", absence, ["reason": "illness", "from": day.iso, "until": (day + 6).iso])
            let all = ["Агеев Илья", "Агеев Пётр", "Агеева Нина", "Белова Зоя"]
            let before = Ways(collectors: all, permissions: 1, notesAtGate: 1, notesThatSilenceAlerts: 1)
            try await expectEqual(Self.ways(on: day, at: school), before)

            for _ in 1...2 { try await school.send(as: "HEAD", "\(school.fathersPage)/restriction", school.courtPaper(from: school.today)) }
            let father = try await school.browser("FATHER")
            let mothers = try await school.rows(at: "journal", "select id from pickup_permission where name = 'Белова Зоя'", as: UUID.self)
            let refused: [(String, [String: String])] = [
                ("\(pickup)/collectors", uncle), ("\(pickup)/alone", ["from": "13:00"]),
                ("\(pickup)/withdrawal", ["permission": mothers[0].text]), (leave, ["day": day.iso, "from": "09:00"]),
            ]
            for (address, form) in refused {
                let seen = try await father.post(address, form)
                expect(seen.status == .unprocessableContent && seen.body.contains("вам запрещено забирать"), "\(address)")
            }
            for name in ["илья агеев", "Агеев И.П.", "И. Агеев"] {
                let named = try await school.browser("MOTHER").post("\(pickup)/collectors", uncle.merging(["name": name]) { $1 })
                expectEqual(named.status, .unprocessableContent, "\(name)")
            }
            try await school.send(as: "FATHER", absence, ["reason": "doctor", "from": day.iso, "until": (day + 7).iso])
            let during = Ways(collectors: ["Агеева Нина", "Белова Зоя"], permissions: 0, notesAtGate: 0, notesThatSilenceAlerts: 0)
            try await expectEqual(Self.ways(on: day, at: school), during)
            try await expectEqual(school.rows(at: "canteen", "select count(*) from absence_note where not ended", as: Int.self), [2])
            _ = try await school.page(as: "FATHER", "/journal/children/\(school.boy)/diary")

            let watching: [(String, String)] = [
                ("HEAD", "/access/schools/\(school.school)/inside"), ("TEACHER", "/journal/classes/\(school.id("А").text)/today"),
                ("MOTHER", pickup),
            ]
            for (reader, address) in watching {
                let page = try await school.page(as: reader, address)
                expect(page.lowercased().contains("запрещено") && !page.contains("2-77/27"), "\(address)")
            }
            try await expect(!school.page(as: "FAR", "/access/schools/\(school.id("other").text)/early-leave").contains("Агеев"))

            try await school.send(as: "HEAD", "\(school.fathersPage)/restriction/lifting")
            try await expectEqual(
                Self.ways(on: day, at: school), Ways(collectors: all, permissions: 1, notesAtGate: 2, notesThatSilenceAlerts: 2))
        }
    }

    @Test("AF-6: a restriction holds only on its days, and only for its child") func dated() async throws {
        try await RightsSchool.with(hasSisterHere: true) { school in
            let form = school.courtPaper(from: school.today + 2).merging(["until": (school.today + 3).iso]) { $1 }
            try await school.send(as: "HEAD", "\(school.fathersPage)/restriction", form)
            var isListed: [Bool] = []
            for later in 1...4 {
                isListed.append(try await Self.ways(on: school.today + later, at: school).collectors.contains("Агеев Илья"))
            }
            expectEqual(isListed, [true, false, false, true])
            let girl = school.id("GIRL")
            let hers = try await school.portal.six.member("journal").database.read {
                try PickupList.of([girl], at: school.id("demo"), on: school.today + 2, in: $0)[girl]?.collectors.map(\.name)
            }
            expectEqual(hers, ["Агеев Илья"])
        }
    }
}
