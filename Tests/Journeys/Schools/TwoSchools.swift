import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Canteen

/// Two schools in all six services, each with a pupil, a till and a bun on sale. One woman has every office at both.
struct TwoSchools: Sendable {
    let portal: SixPortal
    private let ids: [String: UUID]

    static func with(_ story: @escaping @Sendable (TwoSchools) async throws -> Void) async throws {
        try await SixPortal.with { portal in
            let roles: [String] = ["curator", "nurse", "cashier", "accountant", "kitchen"]
            let ids: [String: UUID] = try await portal.enrol([
                "school.csv": ["school,name,time_zone", "one,Школа № 1,Europe/Moscow", "two,Школа № 2,Europe/Moscow"],
                "classes.csv": ["school,class", "one,5А", "two,5В"],
                "pupils.csv": [
                    "school,class,pupil_number,surname,given_name,gender,birth_date", "one,5А,BOY,Агеев,Иван,m,2015-03-04",
                    "two,5В,GIRL,Агеева,Ева,f,2015-03-04",
                ],
                "guardians.csv": ["pupil_number,guardian_number,relation,surname,given_name,gender"]
                    + ["BOY", "GIRL"].map { "\($0),MOTHER,мать,Агеева,Нина,f" },
                "staff.csv": ["school,staff_number,surname,given_name,gender,role"]
                    + ["one", "two"].flatMap { school in roles.map { "\(school),BOTH,Мухина,Зоя,f,\($0)" } },
            ])
            let schools = TwoSchools(portal: portal, ids: ids)
            for code in ["one", "two"] {
                try await schools.send("/canteen/schools/\(schools.id(code).text)/tills", ["name": "Касса \(code)"])
                try await schools.send(
                    schools.at(code, "/canteen/kitchen/products"), ["name": "Булочка", "group": "Выпечка", "price": "30"])
            }
            try await story(schools)
        }
    }

    func id(_ name: String) -> UUID { ids[name] ?? UUID() }

    func at(_ school: String, _ path: String) -> String { "\(path)?school=\(id(school).text)" }

    func staff() async throws -> Browser { try await portal.browser(of: id("BOTH")) }

    func mother() async throws -> Browser { try await portal.browser(of: id("MOTHER"), kids: [id("BOY"), id("GIRL")]) }

    /// Sends a form as the woman of both schools, and lets all services hear of it.
    @discardableResult func send(_ address: String, _ form: [String: String] = [:]) async throws -> Browser.Seen {
        let seen: Browser.Seen = try await staff().post(address, form)
        try await portal.carry()
        return seen
    }

    func rows<Value: Column & Sendable>(at service: String, _ query: SQL, as type: Value.Type) async throws -> [Value] {
        try await portal.six.member(service).database.rows(query, as: type)
    }

    /// Returns the till's form that sells a school's bun.
    func bun(of school: String) async throws -> [String: String] {
        let items: [UUID] = try await rows(at: "canteen", "select id from product where school_id = \(id(school))", as: UUID.self)
        return ["sale": UUID.v7().text, "item-\(try #require(items.first).text)": "1"]
    }
}
