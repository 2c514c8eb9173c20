import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@Suite("A pupil's page for the staff", .serialized) struct PupilPageTests {
    /// A boy with two parents, a member of staff for each role, and a girl at a school without gates and canteen.
    private struct School: Sendable {
        let portal: SixPortal
        let ids: [String: UUID]
        let today: Day = SchoolZone.moscow.day(of: Date())

        static let roles: [String] = [
            "curator", "secretary", "deputyHead", "socialPedagogue", "psychologist", "nurse", "guard", "kitchen", "accountant", "librarian",
        ]
        var page: String { "/identity/people/\(id("BOY"))" }
        var parts: [String] { [page] + ["journal", "canteen", "access"].map(fragment) }

        static func with(_ story: @escaping @Sendable (School) async throws -> Void) async throws {
            try await SixPortal.with { portal in
                let given: [String] = ["Анна", "Вера", "Галина", "Дарья", "Елена", "Жанна", "Зоя", "Ирина", "Кира", "Лидия"]
                let staff: [String] = zip(roles, given).map { "demo,\($0),Зуева,\($1),f,\($0),," }
                let ids: [String: UUID] = try await portal.enrol([
                    "school.csv": [
                        "school,name,time_zone,modules", "demo,Школа № 1,Europe/Moscow,", "other,Школа № 2,Europe/Moscow,library",
                    ],
                    "classes.csv": ["school,class", "demo,5А", "demo,5Б", "other,5В"],
                    "pupils.csv": [
                        "school,class,pupil_number,surname,given_name,gender,birth_date", "demo,5А,BOY,Агеев,Иван,m,2015-03-04",
                        "other,5В,GIRL,Белова,Ева,f,2015-03-04",
                    ],
                    "guardians.csv": [
                        "pupil_number,guardian_number,relation,surname,given_name,gender,phone",
                        "BOY,MOTHER,мать,Агеева,Нина,f,+79160000001", "BOY,FATHER,отец,Агеев,Илья,m,+79160000002",
                    ],
                    "staff.csv": ["school,staff_number,surname,given_name,gender,role,class,subject"] + staff + [
                        "demo,own,Громова,Анна,f,classTeacher,5А,", "demo,neighbour,Орлова,Вера,f,classTeacher,5Б,",
                        "other,far,Горная,Вера,f,deputyHead,,",
                    ],
                ])
                try await story(School(portal: portal, ids: ids))
            }
        }

        func id(_ name: String) -> String { ids[name]?.text ?? "" }
        func fragment(of service: String) -> String { "/\(service)/children/\(id("BOY"))/overview" }

        func browser(_ name: String) async throws -> Browser {
            let kids: [UUID] = name == "MOTHER" ? [try #require(ids["BOY"])] : []
            return try await portal.browser(of: try #require(ids[name]), kids: kids)
        }

        func send(as name: String, _ address: String, _ form: [String: String] = [:]) async throws {
            try await browser(name).submit(address, form)
            try await portal.carry()
        }

        /// Returns the page's own part, without the frame; all of a fragment.
        func read(as name: String, _ address: String) async throws -> String {
            let seen: Browser.Seen = try await browser(name).get(address)
            try #require(seen.status == .ok, "\(name) at \(address): \(seen.status)")
            return seen.body.components(separatedBy: "<main").last?.components(separatedBy: "</main>").first ?? ""
        }

        /// Returns who finds a text at an address, as HTML or as JSON.
        func readers(of text: String, at address: String) async throws -> [String] {
            var found: [String] = []
            for name in Self.roles + ["own"] where !["accountant", "librarian"].contains(name) {
                let html: String = try await read(as: name, address)
                let json: String = try await browser(name).get(address, accept: "application/json").body
                if html.contains(text) || json.contains(text) { found.append(name) }
            }
            return found
        }

        /// Gives the boy an allergy, a card, an entry and a restriction on his father, and the school a category of free meals.
        func fill() async throws {
            let boy: String = id("BOY")
            try await send(as: "MOTHER", "/canteen/children/\(boy)/diet", ["kind": "allergy", "what": "арахис"])
            try await send(as: "guard", "/access/children/\(boy)/cards", ["number": "04A2B3C4D5E680", "kind": "serviceCard"])
            try await send(as: "guard", "/access/schools/\(id("demo"))/by-hand", ["person": boy, "way": "entered"])
            try await send(as: "curator", "\(page)/parents/\(id("FATHER"))/restriction", paper)
            try await send(
                as: "deputyHead", "/canteen/schools/\(id("demo"))/categories",
                [
                    "title": "Многодетные", "kind": "document", "grade-from": "1", "grade-to": "11", "meal": "lunch",
                    "budget": "municipal", "rate": "100", "rate-from": today.iso,
                ])
        }

        var paper: [String: String] { ["from": today.iso, "document": "court", "number": "2-77/27", "dated": today.iso] }
    }

    private static func links(in html: String) -> [String] {
        html.matches(of: /(?:href|data-fragment)="(\/[^"#]*)/).map { String($0.output.1).replacing("&amp;", with: "&") }
            .filter { !$0.contains("/assets/") }
    }

    @Test("BY-10, ID-11, D-05: each fact is shown to those who hold its permission, and strangers find nothing") func facts() async throws {
        try await School.with { school in
            try await school.fill()
            let journal: String = school.fragment(of: "journal")
            let canteen: String = school.fragment(of: "canteen")
            let access: String = school.fragment(of: "access")
            let expected: [(text: String, address: String, readers: [String])] = [
                ("+79160000001", school.page, ["curator", "secretary", "deputyHead", "own"]),
                ("Агеева Нина", school.page, ["curator", "secretary", "deputyHead", "socialPedagogue", "psychologist", "nurse", "own"]),
                ("Кому нельзя отдавать", school.page, ["curator", "secretary", "deputyHead", "guard", "own"]),
                ("марта", school.page, ["curator", "secretary", "deputyHead", "own"]),
                ("2-77/27", school.page, []),
                ("Громова", school.page, School.roles.filter { !["accountant", "librarian"].contains($0) } + ["own"]),
                ("/teachers/\(school.id("own"))", school.page, ["curator", "secretary", "deputyHead", "own"]),
                ("Исправить контакты", school.page, ["curator", "secretary"]),
                ("Выдать справку", school.page, ["curator", "secretary", "deputyHead"]),
                ("Написать замечание", school.page, ["deputyHead", "own"]),
                ("Выдать или заблокировать", school.page, ["curator", "secretary", "guard"]),
                ("В школе с", journal, ["secretary", "deputyHead", "socialPedagogue", "psychologist", "own"]),
                ("арахис", canteen, ["nurse", "kitchen", "own"]),
                ("Многодетные", canteen, ["deputyHead", "socialPedagogue"]),
                ("Вошёл", access, ["deputyHead", "socialPedagogue", "guard", "own"]),
                ("04A2B3C4D5E680", access, ["curator", "secretary", "guard"]),
            ]
            for row in expected { try await expectEqual(school.readers(of: row.text, at: row.address), row.readers, "\(row.text)") }
            for name in ["accountant", "librarian", "neighbour", "far", "MOTHER"] {
                for address in school.parts {
                    try await expectEqual(school.browser(name).get(address).status, .notFound, "\(name) at \(address)")
                }
            }
        }
    }

    @Test("Every link opens to its reader, and the page and each fragment keep to 25 statements") func linksAndBudget() async throws {
        try await School.with { school in
            try await school.fill()
            for name in School.roles + ["own"] where !["accountant", "librarian"].contains(name) {
                let reader: Browser = try await school.browser(name)
                var links: Set<String> = []
                for address in school.parts {
                    links.formUnion(Self.links(in: try await school.read(as: name, address)))
                    let log: StatementLog = StatementLog()
                    _ = try await log.noting { try await reader.get(address) }
                    expect((2...25).contains(log.statements.count), "\(name) at \(address): \(log.statements.count)")
                }
                for link in links.sorted() {
                    let status: HTTPResponse.Status = try await reader.get(link).status
                    expect(status == .ok || status == .seeOther, "\(name) at \(link): \(status)")
                }
            }
        }
    }

    @Test("A head goes back to the pupil's class") func back() async throws {
        try await School.with { school in
            let page: String = try await school.read(as: "deputyHead", school.page)
            let above: [String] = Self.links(in: page.components(separatedBy: "<h1").first ?? "")
            expect(above.last?.hasPrefix("/journal/classes/") == true && !above.contains("/identity/orders"), "\(above)")
        }
    }

    @Test("A message opens with its parent chosen, and a category of free meals with its pupil") func chosen() async throws {
        try await School.with { school in
            try await school.fill()
            for name in ["own", "secretary"] {
                let links: [String] = Self.links(in: try await school.read(as: name, school.page))
                let message: String = try #require(links.first { $0.hasPrefix("/notifier/") && $0.contains(school.id("MOTHER")) })
                let form: String = try await school.read(as: name, message)
                let ticked: [String] = form.matches(of: /name="to" value="([^"]+)" checked/).map { String($0.output.1) }
                expectEqual(ticked, ["guardians \(school.id("А")) \(school.id("MOTHER"))"], "\(name)")
                try await expect(!school.read(as: "neighbour", message).contains(" checked"))
            }
            let meals: [String] = Self.links(in: try await school.read(as: "deputyHead", school.fragment(of: "canteen")))
            let giving: String = try #require(meals.first { $0.contains("?pupil=") })
            let form: String = try await school.read(as: "deputyHead", giving)
            expect(form.contains("id=\"give\" open") && form.contains("value=\"\(school.id("BOY"))\" selected"))
            let documents: String = String(giving.prefix { $0 != "?" }) + "/documents"
            try await school.send(
                as: "deputyHead", documents, ["child": school.id("BOY"), "document": "Справка", "from": school.today.iso])
            let after: String = try await school.read(as: "deputyHead", school.fragment(of: "canteen"))
            expect(after.contains("\(documents)/") && !after.contains("?pupil="))
        }
    }

    @Test("ID-11: a parent's own number, a former parent's number, a missing module and a leaver are left out") func leftOut() async throws
    {
        try await School.with { school in
            let mother: UUID = try #require(school.ids["MOTHER"])
            try await school.portal.at("identity") { tx, _ in
                try tx.execute("update contact set phone = '+79169999999' where person_id = \(mother)")
            }
            try await school.send(as: "curator", "\(school.page)/parents/\(school.id("FATHER"))/rights", school.paper)
            let page: String = try await school.read(as: "secretary", school.page)
            expect(page.contains("href=\"tel:+79160000001\"") && !page.contains("9169999999") && !page.contains("9160000002"))

            let girl: String = try await school.read(as: "far", "/identity/people/\(school.id("GIRL"))")
            expect(girl.contains("data-fragment=\"/journal/") && !girl.contains("/canteen/") && !girl.contains("/access/"))

            try await school.send(as: "curator", "\(school.page)/leaving")
            for address in school.parts { try await expectEqual(school.browser("own").get(address).status, .notFound, "\(address)") }
        }
    }
}
