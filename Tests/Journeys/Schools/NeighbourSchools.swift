import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Two schools in one installation that have the same of everything, and what has ended at the first of them.
struct NeighbourSchools: Sendable {
    /// Whose people send the requests.
    private(set) var own = EdgeSchool()
    private(set) var other = EdgeSchool()
    /// Taught at the own school, and works at the other one now.
    let goneTeacher = UUID.v7()
    /// Learned at the own school, and learns at the other one now.
    let gonePupil = UUID.v7()
    /// Of the own school.
    let endedClass = UUID.v7()
    /// Every identifier that the other school has, and those that have ended.
    private(set) var foreign: Set<String> = []
    /// Every identifier of the own school's.
    private(set) var domestic: Set<String> = []

    /// What people and things are called at the own school, and at the other.
    static let marks = (own: ["Секретина", "Тайнова"], other: ["Соседина", "Чужакова"])
    private static let account = (own: "0000000000", other: "9000000000")

    /// - Parameters:
    ///   - apart: gives the other school numbers of its own where the installation has each only once.
    ///   - fill: what a service keeps of a school.
    init(in database: Database, apart: [String], _ fill: (inout EdgeSchool, Database) async throws -> Void) async throws {
        let kept = try await KeptRows(database)
        let ofAll = try await kept.everything()
        try await other.settle(in: database)
        try await fill(&other, database)
        let numbers = "update directory_pupil set account_number = '9' || substr(account_number, 2), pupil_code = pupil_code || '9'"
        for statement in try await Self.renamings(in: database) + [numbers] + apart {
            try await database.execute("\(unescaped: statement)")
        }
        let theirs = try await kept.everything()
        try await own.settle(in: database)
        try await fill(&own, database)
        func identifiers(_ rows: Set<String>) -> Set<String> { Set(rows.flatMap(KeptRows.identifiers(in:))) }
        let common = identifiers(ofAll)
        let first = identifiers(theirs)
        let second = identifiers(try await kept.everything().subtracting(theirs))
        foreign = first.subtracting(second).subtracting(common).union([goneTeacher.text, gonePupil.text, endedClass.text])
        domestic = second.subtracting(first).subtracting([own.staff.text])
        try await end(in: database)
    }

    private static func renamings(in database: Database) async throws -> [String] {
        let columns = try await database.rows(
            """
            select c.table_name::text, c.column_name::text from information_schema.columns c
            join information_schema.tables t using (table_schema, table_name)
            where c.table_schema = current_schema() and t.table_type = 'BASE TABLE' and c.data_type = 'text' and c.is_generated = 'NEVER'
            """, as: String.self, String.self)
        let holding = columns.map { "select '\($0.0)', '\($0.1)' from \($0.0) where \"\($0.1)\" ~ '\(marks.own.joined(separator: "|"))'" }
        return try await database.rows("\(unescaped: holding.joined(separator: " union "))", as: String.self, String.self).map {
            table, column in
            let renamed = zip(marks.own, marks.other).reduce("\"\(column)\"") { "replace(\($0), '\($1.0)', '\($1.1)')" }
            return "update \(table) set \"\(column)\" = \(renamed)"
        }
    }

    private func end(in database: Database) async throws {
        let this = self
        let here = own.world
        let there = other.world
        try await database.transaction { tx in
            for (version, world) in [(Int64(1), here), (2, there)] {
                let roles = [RoleHeld(schoolID: world.school, role: .subjectTeacher)]
                try Directory.apply([Told(RightsChanged(personID: this.goneTeacher, version: version, roles: roles, children: []))], in: tx)
                let pupil = PupilChanged(
                    personID: this.gonePupil, version: version, schoolID: world.school, classID: world.ownClass,
                    accountNumber: "8000000000", pupilCode: "I80000000")
                try Directory.apply([Told(pupil)], in: tx)
            }
            let people = [this.goneTeacher, this.gonePupil].map {
                PersonChanged(
                    personID: $0, version: 1, name: PersonName(surname: "Ушедшая", given: "Вера"), gender: .female, accent: .sea,
                    schoolID: there.school, isPupil: $0 == this.gonePupil)
            }
            try Directory.apply(people.map { Told($0) }, in: tx)
            let ended = ClassChanged(classID: this.endedClass, schoolID: here.school, version: 1, grade: 11, letter: "А", ended: true)
            try Directory.apply([Told(ended)], in: tx)
        }
    }

    /// The same ends in Identity's own tables.
    func endAtIdentity(in database: Database) async throws {
        let this = self
        let here = own.world
        let there = other.world
        try await database.transaction { tx in
            try tx.execute(
                """
                insert into person (id, kind, surname, given_name, gender, accent) values
                    (\(this.goneTeacher), 'staff', 'Ушедшая', 'Вера', 'female', 'sea'),
                    (\(this.gonePupil), 'pupil', 'Ушедшая', 'Вера', 'female', 'sea')
                """)
            try tx.execute(
                """
                insert into role_held (id, person_id, school_id, role, ended) values
                    (\(UUID.v7()), \(this.goneTeacher), \(here.school), 'subjectTeacher', true),
                    (\(UUID.v7()), \(this.goneTeacher), \(there.school), 'subjectTeacher', false)
                """)
            try tx.execute(
                """
                insert into pupil (person_id, school_id, class_id, account_number, pupil_code)
                values (\(this.gonePupil), \(there.school), \(there.ownClass), '8000000000', 'I80000000')
                """)
            try tx.execute(
                "insert into class (id, school_id, grade, letter, ended) values (\(this.endedClass), \(here.school), 11, 'А', true)")
        }
    }

    /// Whoever had every role at the own school has them at these schools from now on.
    func employStaff(at schools: [EdgeSchool], version: Int64, in database: Database, isIdentity: Bool) async throws {
        let staff = own.staff
        try await database.transaction { tx in
            let roles = schools.map(\.world).flatMap { there in
                Role.ofSchools.map { RoleHeld(schoolID: there.school, role: $0, classID: $0 == .classTeacher ? there.ownClass : nil) }
            }
            try Directory.apply([Told(RightsChanged(personID: staff, version: version, roles: roles, children: []))], in: tx)
            guard isIdentity else { return }
            try tx.execute("update role_held set ended = true where person_id = \(staff)")
            for held in roles {
                try tx.execute(
                    """
                    insert into role_held (id, person_id, school_id, role, class_id)
                    values (\(UUID.v7()), \(staff), \(held.schoolID), \(held.role.rawValue), \(held.classID))
                    on conflict on constraint role_held_once do update set ended = false
                    """)
            }
        }
    }

    // MARK: What is sent in the place of an identifier

    private static func kinds(of school: EdgeSchool, at route: String) -> [String: UUID] {
        let world = school.world
        return school.things(route).merging([
            "school": world.school, "class": world.ownClass, "other class": world.otherClass, "half": world.ownGroup,
            "other half": world.otherGroup, "child": world.child, "classmate": world.classmate, "guardian": world.mother,
            "father": world.father, "teacher": school.staff,
        ]) { $1 }
    }

    /// Of which kinds an identifier may be that has no twin, by the name under which it is sent.
    private static let meant = [
        "person": ["child", "teacher"], "pupil": ["child"], "who": ["child"], "reader": ["child"], "about": ["child"],
        "from": ["school"], "to": ["child", "class"], "group": ["class", "half"], "with": ["class"], "near": ["school"],
        "answers": ["message"], "correct": ["remark", "note"], "corrects": ["remark"], "second": ["teacher"], "once": ["school"],
        "caterer-id": ["caterer"], "contract-id": ["school"],
    ]

    /// The other school's for one of the own school's, and one that has ended.
    ///
    /// - Parameter value: what stands there in a request that is right; empty where the route only asks for the name.
    func instead(of value: String, named name: String, at route: String) -> (other: [String], ended: [String]) {
        if value == Self.account.own || ["account", "code"].contains(name) { return ([Self.account.other], []) }
        let here = Self.kinds(of: own, at: route)
        let there = Self.kinds(of: other, at: route)
        // A form's own token may be made anything.
        if value == EdgeRequest.new { return (Set(there.values.map(\.text)).sorted(), [endedClass.text]) }
        var kinds = here.filter { $0.value.text == value }.map(\.key)
        if kinds.isEmpty { kinds = ((Self.meant[name] ?? []) + [name]).filter { there[$0] != nil } }
        // Most such names are of words, not of identifiers.
        if kinds.isEmpty, value.isEmpty { return ([other.world.child.text], []) }
        if kinds.isEmpty { kinds = ["class", "child", "teacher"] }
        let ends = ["class": endedClass, "half": endedClass, "child": gonePupil, "classmate": gonePupil, "teacher": goneTeacher]
        return (Set(kinds.compactMap { there[$0]?.text }).sorted(), Set(kinds.compactMap { ends[$0]?.text }).sorted())
    }
}
