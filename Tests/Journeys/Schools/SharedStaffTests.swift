import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Canteen

@Suite("Staff of several schools") struct SharedStaffTests {
    @Test("the menu has the sections of her roles at the page's school, and the header leads to her first page at the other") func menu()
        async throws
    {
        try await SixPortal.with { portal in
            let her = try #require(
                try await portal.enrol([
                    "school.csv": ["school,name", "one,Школа № 1", "two,Школа № 2"],
                    "staff.csv": [
                        "school,staff_number,surname,given_name,gender,role", "one,S,Мухина,Зоя,f,librarian", "two,S,Мухина,Зоя,f,nurse",
                    ],
                ])["S"])
            let page = try await portal.browser(of: her, sections: ["library-desk", "diets"]).get("/canteen/diets").body
            expectEqual(page.components(separatedBy: "/access/library-counter").count, 2)
            expect(page.contains(/library-counter\?school=[^"]+">Школа № 1/))
        }
    }

    @Test("a nurse is led to the other school's allergy, and a cashier's cash goes to the school of her till") func nurseAndCashier()
        async throws
    {
        try await TwoSchools.with { schools in
            for (child, what) in [("BOY", "арахис"), ("GIRL", "кунжут")] {
                try await schools.mother().submit("/canteen/children/\(schools.id(child).text)/diet", ["kind": "allergy", "what": what])
            }
            let her = try await schools.staff()
            let first = try await her.get("/canteen/diets").body
            expect(first.contains("арахис") && !first.contains("кунжут"))
            expect(first.contains("Школа № 2: не подтверждена 1 диета") && first.contains(schools.at("two", "/canteen/diets")))
            let second = try await her.get(schools.at("two", "/canteen/diets")).body
            expect(second.contains("кунжут") && !second.contains("арахис"))
            try await expectEqual(her.get("/canteen/diets?school=\(UUID.v7().text)").status, .notFound)
            await her.keep("__Host-school", schools.id("two").text)
            try await expect(her.get("/canteen/diets").body.contains("кунжут"))

            // The last choice is a default for reading alone.
            let refused = try await her.post("/canteen/till/cash-sales", schools.bun(of: "two"), accept: "application/json")
            expect(refused.status == .conflict && refused.body.contains("Школа № 1") && refused.body.contains(schools.id("two").text))
            try await expectEqual(her.post(schools.at("one", "/canteen/till/cash-sales"), schools.bun(of: "one")).status, .ok)
            let till = try await schools.rows(at: "canteen", "select id from till where school_id = \(schools.id("two"))", as: UUID.self)
            try await her.submit(schools.at("two", "/canteen/till/choice"), ["till": try #require(till.first).text])
            await her.keep("__Host-school", schools.id("one").text)
            try await expectEqual(her.post("/canteen/till/cash-sales", schools.bun(of: "two")).status, .ok)
            let booked = try await schools.rows(at: "canteen", "select school_id from cash_sale order by sold_at", as: UUID.self)
            expectEqual(booked, [schools.id("one"), schools.id("two")])

            let tills = "/canteen/schools/\(schools.id("two").text)/tills"
            try await expect(her.get(tills).body.contains("ещё не выходила на связь"))
            _ = try await her.json(schools.at("two", "/canteen/till/supply"))
            try await expect(her.get(tills).body.contains("последняя связь"))
        }
    }
}
