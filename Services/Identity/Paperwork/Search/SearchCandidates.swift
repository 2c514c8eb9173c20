import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The people of one school whom a text may name and the reader may find. Names are compared only among that school's people.
struct SearchCandidates: Sendable {
    /// Who has a teacher's page.
    private static let teaching: Set<Role> = [.subjectTeacher, .classTeacher]

    let all: [SearchCandidate]
    let links: StaffLinks
    let formerParents: [FormerParent]

    init(_ text: String, _ readings: [SearchQuery], _ scope: SearchScope, in tx: borrowing Transaction) throws {
        let statements: Statements = Statements(text, readings, scope)
        let school: UUID = scope.school.id
        let isKeeper: Bool = scope.holdsEverywhere(.managePeople)
        let former: [FormerParent] = isKeeper ? try FormerParent.all(at: [school], in: tx) : []
        let pupils: [SearchCandidate] = scope.holds(.seePupilPage) ? try statements.pupils(in: tx) : []
        let seesParents: Bool = isKeeper || scope.holds(.seeClassList)
        let byPhone: [SearchCandidate] = seesParents ? try statements.parents(withPhones: TypedPhones(in: text).endings, in: tx) : []
        let byName: [SearchCandidate] = seesParents ? try statements.parents(and: former.map(\.id), in: tx) : []
        let parents: [SearchCandidate] = byPhone + byName.filter { named in !byPhone.contains { $0.id == named.id } }
        let staff: [SearchCandidate] = try statements.staff(in: tx)
        let children: [UUID] = isKeeper ? [] : parents.flatMap { $0.children.map(\.id) }
        let links: StaffLinks = try StaffLinks(scope.visit, pupils: pupils.filter { $0.kind == .pupil }.map(\.id) + children, in: tx)
        self.links = links
        formerParents = former
        all = (pupils + staff + parents).compactMap { (found: SearchCandidate) -> SearchCandidate? in
            var person: SearchCandidate = found
            let card: String? = isKeeper ? Routes.address("/identity/people/{person}", person.id) : nil
            switch person.kind {
            case .pupil:
                person.address = links.pupil(person.id)
            case .leaver:
                person.address = Routes.address("/identity/schools/{school}/alphabetical-book/{person}", school, person.id)
            case .staff:
                let teaches: Bool = person.roles.contains { Self.teaching.contains($0.role) }
                let roles: String? = scope.holdsEverywhere(.administer) ? Routes.address("/identity/people/{person}/roles", person.id) : nil
                person.address = (teaches ? links.teacher(person.id, at: school) : nil) ?? card ?? roles
            case .parent where isKeeper:
                guard former.allSatisfy({ $0.id != person.id || $0.hasCard }) else { return person }
                person.address = card
            case .parent:
                // A parent has no page for this reader, so the result leads to a child's.
                person.children.removeAll { !links.powers.may(.seeClassList, $0.id) }
                person.address = person.children.lazy.compactMap { links.pupil($0.id) }.first
            }
            return person.address == nil ? nil : person
        }
    }

    private struct Statements {
        private let scope: SearchScope
        private let school: UUID
        private let isKeeper: Bool
        private let classIDs: [UUID]
        /// The condition that the text is the login or the number of the person `p`.
        private let isExact: SQL
        /// The condition that a word may be a form or the beginning of a part of a present or former name of the person `p`.
        private let isNamed: SQL

        init(_ text: String, _ readings: [SearchQuery], _ scope: SearchScope) {
            let school: UUID = scope.school.id
            let isKeeper: Bool = scope.holdsEverywhere(.managePeople)
            self.scope = scope
            self.school = school
            self.isKeeper = isKeeper
            classIDs = readings.filter { $0.classes.count == 1 }.flatMap(\.classes).map(\.id)
            let key: String = LoginName.key(text)
            isExact =
                isKeeper
                ? """
                p.id = any(array(
                    select person_id from login where name_key = \(key)
                    union all select person_id from list_number where school_id = \(school) and lower(number collate "und-x-icu") = \(key)))
                """ : "false"
            let words: [String] = readings.flatMap { (reading: SearchQuery) -> [String] in
                // «На» and «по» of a sentence would select a tenth of the school.
                let long: [String] = reading.words.filter { $0.count > 1 }
                let telling: [String] = long.filter { !SearchCatalogue.shared.isFiller($0) }
                return telling.isEmpty ? long : telling
            }
            // Words hold only letters and digits, so none is a pattern.
            let roots: [String] = (words.map(WordForms.root) + words.compactMap(WordForms.changedName)).withoutRepeats
            let patterns: [String] = roots.map { "% \($0)%" }
            isNamed = """
                (' ' || translate(p.search_name, '-''’', '   ') like any (\(patterns)::text[]) or exists (
                    select from former_name f
                    where f.person_id = p.id and \(school) = any(f.school_ids)
                        and ' ' || translate(f.search_name, '-''’', '   ') like any (\(patterns)::text[]) offset 0))
                """
        }

        /// Returns the pupils, and the leavers for a reader who keeps the orders.
        func pupils(in tx: borrowing Transaction) throws -> [SearchCandidate] {
            try tx.records(
                """
                select \(columns), u.ended as has_left, u.class_id, k.grade, k.letter
                from pupil u
                    join lateral (select * from person where id = u.person_id offset 0) p on true
                    left join lateral (select grade, letter from class where id = u.class_id offset 0) k on true
                where u.school_id = \(school)
                    and (not u.ended or (\(scope.holdsEverywhere(.keepOrders)) and u.class_id is not null and p.roster_number is not null))
                    and ((not u.ended and u.class_id = any(\(classIDs)::uuid[])) or \(isExact) or \(isNamed))
                order by \(SQL.nameOrder(of: "p")), p.id
                """
            ) { row in
                var pupil: SearchCandidate = try Self.candidate(row["has_left", as: Bool.self] ? .leaver : .pupil, row)
                pupil.classIDs = try row["class_id", as: UUID?.self].map { [$0] } ?? []
                pupil.className = try row.optionalClassName()
                return pupil
            }
        }

        /// Returns the parents with their children at the school. Adults whom a family has invited are only for the school's keepers.
        func parents(and former: [UUID], in tx: borrowing Transaction) throws -> [SearchCandidate] {
            let isTied: SQL = "not g.ended and (\(isKeeper) or g.source <> 'family')"
            return try parents(tiedBy: isTied, and: former, where: "(\(isExact) or \(isNamed))", in: tx)
        }

        /// Returns the parents with rights today whose listed telephone ends so. What a parent has entered is never read (ID-11).
        func parents(withPhones endings: [String], in tx: borrowing Transaction) throws -> [SearchCandidate] {
            guard !endings.isEmpty else { return [] }
            let today: Day = scope.visit.today
            let hasRights: SQL = """
                not g.ended and g.source <> 'family' and coalesce(g.until_on >= \(today), true) and not exists (
                    select from rights_ending e
                    where e.child_id = g.child_id and e.guardian_id = g.guardian_id and e.cancelled_at is null and e.from_on <= \(today))
                """
            let patterns: [String] = endings.map { "%\($0)" }
            let hasPhone: SQL = "split_part(\(RosterContact.listed), '|', 1) like any (\(patterns)::text[])"
            return try parents(tiedBy: hasRights, and: [], where: hasPhone, in: tx).map { found in
                var parent: SearchCandidate = found
                parent.isExact = true
                return parent
            }
        }

        /// Returns the adults `p` who meet a condition, of the former parents and those whose guardianship `g` counts.
        private func parents(
            tiedBy isTied: SQL, and former: [UUID], where condition: SQL, in tx: borrowing Transaction
        ) throws -> [SearchCandidate] {
            let rows: [SearchCandidate] = try tx.records(
                """
                select \(columns), c.id as child_id, c.surname as child_surname, c.given_name as child_given, c.class_id, c.grade, c.letter
                from (
                    select * from person p
                    where p.id = any(\(former)::uuid[] || array(
                            select g.guardian_id from guardianship g
                            where g.child_id = any(array(select person_id from pupil where school_id = \(school) and not ended))
                                and \(isTied)))
                        and not p.ended and \(condition) offset 0) p
                    left join lateral (
                        select x.id, x.surname, x.given_name, x.patronymic, u.class_id, k.grade, k.letter
                        from guardianship g join pupil u on u.person_id = g.child_id join person x on x.id = g.child_id
                            left join class k on k.id = u.class_id
                        where g.guardian_id = p.id and \(isTied) and u.school_id = \(school) and not u.ended offset 0) c on true
                order by \(SQL.nameOrder(of: "p")), p.id, \(SQL.nameOrder(of: "c")), c.id
                """
            ) { row in
                var parent: SearchCandidate = try Self.candidate(.parent, row)
                guard let child = try row["child_id", as: UUID?.self] else { return parent }
                let name: PersonName = try PersonName(surname: row["child_surname"], given: row["child_given"])
                parent.children = [SearchCandidate.Child(id: child, name: name, className: try row.optionalClassName())]
                parent.classIDs = try row["class_id", as: UUID?.self].map { [$0] } ?? []
                return parent
            }
            return rows.reduce(into: []) { (parents: inout [SearchCandidate], row: SearchCandidate) in
                guard parents.last?.id == row.id else { return parents.append(row) }
                parents[parents.count - 1].children += row.children
                parents[parents.count - 1].classIDs += row.classIDs
            }
        }

        /// Returns the whole staff, because roles and subjects name them too; only the reader himself if he may open no colleague.
        func staff(in tx: borrowing Transaction) throws -> [SearchCandidate] {
            let seesAll: Bool = isKeeper || scope.holdsEverywhere(.seeTeacherPage) || scope.holdsEverywhere(.administer)
            let held: SQL = seesAll ? "r.school_id = \(school)" : "r.school_id = \(school) and r.person_id = \(scope.visit.viewer.personID)"
            let roles: [UUID: [HeldRole]] = Dictionary(grouping: try HeldRole.rows(held, in: tx), by: \.person).mapValues { $0.map(\.role) }
            return try tx.records(
                """
                select \(columns) from person p where p.id = any(\(roles.keys.sorted())::uuid[]) and not p.ended
                order by \(SQL.nameOrder(of: "p")), p.id
                """
            ) { row in
                var member: SearchCandidate = try Self.candidate(.staff, row)
                let own: [HeldRole] = roles[member.id] ?? []
                member.roles = own
                member.classIDs = scope.classes.filter { record in own.contains { $0.className == record.name } }.map(\.id)
                member.jobWords = own.flatMap { "\(scope.visit.tr($0.role.english)) \($0.subject ?? "")".foldedWords }
                return member
            }
        }

        /// Former names are for those who keep the orders, and logins for those who keep the people.
        private var columns: SQL {
            let former: SQL = scope.holdsEverywhere(.keepOrders) ? FormerNames.listed(at: [school]) : "'{}'::text[]"
            let login: SQL = isKeeper ? "(select name from login where person_id = p.id)" : "null::text"
            return "p.id, p.surname, p.given_name, p.patronymic, \(former) as former_names, \(isExact) as is_exact, \(login) as login"
        }

        private static func candidate(_ kind: SearchCandidate.Kind, _ row: DatabaseRow) throws -> SearchCandidate {
            try SearchCandidate(
                kind: kind, id: row["id"], name: row.name(), formerNames: row["former_names"], isExact: row["is_exact"], login: row["login"]
            )
        }
    }
}
