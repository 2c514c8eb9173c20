import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

/// The second school's office does by chance whatever it may, with the numbers, names and identifiers of the first school's people.
@Suite("The wall between schools", .database(School.migrations)) struct SchoolWallTests {
    let school = School(database: TestDatabase.current.database)

    @Test(
        "BY-10: whatever another school does, a school's rows stay, and no account that it enters reads them", arguments: Seeds.of(0..<12))
    func wall(seed: Int) async throws {
        try await settle()
        let first = try await school.place(coded: "demo")
        let people = try await OtherOffice.people(of: first, school.database)
        try await school.withPages { client in
            var office = try await OtherOffice(school, client, foreign: people, seed: seed)
            let before = try await rows(of: first, people)
            // Whoever is the second school's too is seen there.
            let hidden = people.filter { !["G1", "S3", "X4"].contains($0.number) }
            for round in 1...15 where round <= 5 || office.succeeded.count < OtherOffice.Act.allCases.count {
                for act in OtherOffice.Act.allCases.shuffled(using: &office.dice) {
                    try await office.perform(act)
                    let changed = try await rows(of: first, people).symmetricDifference(before)
                    try #require(changed.isEmpty, "seed \(seed): \(office.trail.suffix(4))")
                }
            }
            expectEqual(office.succeeded, Set(OtherOffice.Act.allCases), "seed \(seed)")
            #expect(office.accounts.count > 2)
            for account in office.accounts {
                // Every service decides by these rights.
                let rights = try #require(try await school.database.read { try PeopleFacts.rights(.ids([account]), in: $0).first })
                #expect(!rights.roles.contains { $0.schoolID == first }, "seed \(seed)")
                #expect(Set(people.map(\.id)).isDisjoint(with: rights.children.map(\.childID) + [account]), "seed \(seed)")
            }
            for person in hidden {
                try await expectEqual(office.browser.get("/identity/people/\(person.id.text)").status, .notFound, "\(person.number)")
                for page in ["/identity/search.json?q=\(person.number)", "/identity/staff.json", "/identity/audit.json"] {
                    let seen = try await office.browser.get(page)
                    expect(
                        seen.status == .ok && !seen.body.lowercased().contains(person.id.text), "seed \(seed): \(person.number) at \(page)")
                }
            }
        }
    }

    /// The first school gets a pupil and a teacher who have left, a deputy head who came from the second, and a mother and a cashier
    /// who belong to both. Some have registered.
    private func settle() async throws {
        let two = TwoSchools(school: school)
        try await two.open()
        try await school.open([("staff.csv", "school,staff_number,surname,given_name,gender,role\nother,X4,Речная,Нина,f,librarian\n")])
        try await two.moveBrother()
        let leaving = try await DismissPupil(personID: school.id("P3"), by: school.id("S1"), now: Date())
        let gone = try await [school.id("S2"), school.id("X4")]
        try await school.database.transaction { transaction in
            try leaving.run(in: transaction, school.outbox)
            try transaction.execute("update role_held set ended = true, ended_by = 'roster' where person_id = any(\(gone))")
        }
        try await school.store(.deputyHead, of: "X4", at: "demo")
        try await school.store(.nurse, of: "S3", at: "other")
        for role in [Role.secretary, .director] { try await school.store(role, of: "X1", at: "other") }
        for number in ["S1", "S2", "G3"] { try await school.give(number, login: "user-\(number)") }
    }

    /// Every row that names the school, or one of its people and no school. Versions are left out, for a role at the second school
    /// raises them; so is the colour, which follows brothers and sisters, and so are the acts that record changes of Directory's copies.
    private func rows(of place: UUID, _ people: [OtherOffice.Person]) async throws -> Set<String> {
        let ids = people.map(\.id)
        return try await school.database.read(keepingPlans: true) { transaction in
            let keys = try transaction.rows(
                """
                select distinct on (c.relname) c.relname::text, a.attname::text
                from pg_class c join pg_attribute a on a.attrelid = c.oid
                where c.relnamespace = current_schema()::regnamespace and c.relkind = 'r' and c.relname not like 'directory%'
                    and case when c.relname in ('person', 'school') then a.attname = 'id'
                        else a.attname in ('school_id', 'person_id', 'child_id') end
                order by c.relname, a.attname desc
                """, as: String.self, String.self)
            let parts = keys.map { table, key in
                "select '\(table)' || (to_jsonb(t) - '{version,rights_number,accent}'::text[])::text from \(table) t, own where t.\(key) = any(own.ids)"
            }
            return Set(
                try transaction.rows(
                    "with own as (select \(ids + [place])::uuid[] as ids) \(unescaped: parts.joined(separator: " union all "))",
                    as: String.self
                ).filter { !$0.contains(#""kind": "copy-of-"#) })
        }
    }
}
