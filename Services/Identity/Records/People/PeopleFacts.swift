import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// What Identity says to the others about schools, classes, people and their rights: always the whole state with
/// its version, read from the tables. The same statements serve a change (some ids) and a republication (page by
/// page).
enum PeopleFacts {
    /// Which aggregates are asked for.
    enum Which {
        case ids([UUID])
        case page(KeysetPage)

        /// The end of a `where` clause that selects them, in the order of their identifiers.
        fileprivate func rows(by column: SQL) -> SQL {
            switch self {
            case .ids(let ids): "\(column) = any(\(ids)) order by \(column)"
            case .page(let page): page.rows(by: column)
            }
        }
    }

    static func schools(_ which: Which, in transaction: borrowing Transaction) throws -> [SchoolChanged] {
        try transaction.records(
            """
            select id, version, name, code, time_zone, modules, contacts, is_municipality, municipality_id, closed_on, ended,
                gradebook_name, gradebook_address, is_caterer, placements,
                (select jsonb_agg(jsonb_build_object('catererID', a.caterer_id, 'first', a.first_day, 'last', a.last_day)
                    order by a.first_day, a.id) from caterer_admission a where a.school_id = school.id) as admissions,
                coalesce((select wording from school_wording w where w.school_id = school.id), '{}') as wording,
                \(SchoolBuildings.ofSchool) as buildings,
                array(select f.name from former_school_name f where f.school_id = school.id order by f.until) as former_names,
                array(select f.until from former_school_name f where f.school_id = school.id order by f.until) as former_until
            from school
            where \(which.rows(by: "id"))
            """
        ) { row in
            let texts: [String: String] = try row["wording", as: JSON<[String: String]>.self].value
            let letterhead: SchoolLetterhead = SchoolLetterhead(
                authority: texts["authority"] ?? "", name: texts["name"] ?? "", details: texts["details"] ?? "", place: texts["place"] ?? "")
            let buildings: [SchoolBuilding] = try row["buildings", as: JSON<[SchoolBuilding]>.self].value
            let former: [FormerSchoolName] = try zip(row["former_names", as: [String].self], row["former_until", as: [Date].self])
                .map { FormerSchoolName(name: $0, until: $1) }
            let gradebook: OutsideGradebook? = try row["gradebook_name", as: String?.self].map {
                OutsideGradebook(name: $0, address: try row["gradebook_address"])
            }
            let placements: [SchoolPlacement] =
                try row["placements", as: JSON<[SchoolPlacement]>?.self]?.value
                ?? SchoolPlacement.undated(row["municipality_id", as: UUID?.self])
            return try SchoolChanged(
                schoolID: row["id"], version: row["version"], name: row["name"], timeZone: row["time_zone"],
                modules: row["modules", as: [String].self], contacts: row["contacts", as: JSON<[SchoolContact]>.self].value,
                isMunicipality: row["is_municipality", as: Bool.self], municipalityID: row["municipality_id"], letterhead: letterhead,
                buildings: buildings.count > 1 ? buildings : nil, code: row["code"], closedOn: row["closed_on"],
                formerNames: former.isEmpty ? nil : former, outsideGradebook: gradebook,
                isCaterer: row["is_caterer", as: Bool.self] ? true : nil,
                admissions: row["admissions", as: JSON<[CatererAdmission]>?.self]?.value, placements: placements, ended: row["ended"])
        }
    }

    static func classes(_ which: Which, in transaction: borrowing Transaction) throws -> [ClassChanged] {
        try transaction.records(
            """
            select id, school_id, version, grade, letter, ended from class
            where \(which.rows(by: "id"))
            """
        ) { row in
            try ClassChanged(
                classID: row["id"], schoolID: row["school_id"], version: row["version"], grade: row["grade"], letter: row["letter"],
                ended: row["ended"])
        }
    }

    static func people(_ which: Which, in transaction: borrowing Transaction) throws -> [PersonChanged] {
        try transaction.records(
            """
            select p.id, p.version, p.surname, p.given_name, p.patronymic, p.gender, p.accent, p.roster_number,
                   (select jsonb_agg(jsonb_build_object('schoolID', n.school_id, 'number', n.number) order by n.school_id)
                    from list_number n where n.person_id = p.id) as list_numbers,
                   coalesce(u.school_id, (select r.school_id from role_held r where r.person_id = p.id
                                          order by r.ended, r.id limit 1)) as school_id,
                   u.class_id, u.person_id is not null as is_pupil, exists (select from login l where l.person_id = p.id) as is_registered, p.ended,
                   case when u.person_id is not null then p.birth_on end as birth_on
            from person p left join pupil u on u.person_id = p.id
            where \(which.rows(by: "p.id"))
            """
        ) { row in
            try PersonChanged(
                personID: row["id"], version: row["version"], name: row.name(),
                // The table's checks allow only these words.
                gender: Gender(rawValue: row["gender"]) ?? .female, accent: Accent(rawValue: row["accent"]) ?? .sea,
                rosterNumber: row["roster_number"], listNumbers: row["list_numbers", as: JSON<[ListNumber]>?.self]?.value,
                schoolID: row["school_id"], classID: row["class_id"], isPupil: row["is_pupil"],
                isRegistered: row["is_registered"], birthDate: row["birth_on"], ended: row["ended"])
        }
    }

    static func pupils(_ which: Which, in transaction: borrowing Transaction) throws -> [PupilChanged] {
        try transaction.records(
            """
            select u.person_id, u.version, u.school_id, u.class_id, u.account_number, u.pupil_code, p.roster_number,
                   u.ended, u.since_on, \(OrderedMove.ofPupil) as ordered, \(BegunDays.ofPupil) as begun_days,
                   coalesce((select jsonb_agg(jsonb_build_object(
                           'schoolID', c.school_id, 'classID', c.class_id, 'from', c.from_on, 'until', c.until_on) order by c.until_on)
                       from past_class c where c.person_id = u.person_id), '[]'::jsonb) as past_classes
            from pupil u join person p on p.id = u.person_id
            where \(which.rows(by: "u.person_id"))
            """
        ) { row in
            let coming: [ComingMove] = try OrderedMove.coming(
                row["ordered", as: JSON<[OrderedMove]>.self].value, fromSchool: row["school_id"],
                inClass: row["ended", as: Bool.self] ? nil : row["class_id", as: UUID?.self])
            return try PupilChanged(
                personID: row["person_id"], version: row["version"], schoolID: row["school_id"], classID: row["class_id"],
                accountNumber: row["account_number"], pupilCode: row["pupil_code"], rosterNumber: row["roster_number"],
                since: row["since_on"], pastClasses: row["past_classes", as: JSON<[PastClass]>.self].value, comingMoves: coming,
                begunDays: row["begun_days", as: JSON<[BegunDay]>.self].value, ended: row["ended"])
        }
    }

    /// The whole truth of what people may do; of a guardianship that has ended only the last day is told.
    static func rights(_ which: Which, in transaction: borrowing Transaction) throws -> [RightsChanged] {
        try transaction.records(
            """
            select p.id, p.rights_number,
                coalesce((select jsonb_agg(distinct jsonb_build_object(
                        'schoolID', r.school_id, 'role', r.role, 'classID', r.class_id))
                    from role_held r where r.person_id = p.id and not r.ended), '[]'::jsonb) as roles,
                coalesce((select jsonb_agg(jsonb_build_object(
                        'childID', g.child_id, 'topics', array_remove(g.topics, 'remarks'), 'isPrimary', g.is_primary,
                        'until', \(GuardianshipEnds.lastDay(of: "g")),
                        'furtherTopics', case when g.source = 'family'
                            then array(select t from unnest(g.topics) t where t = 'remarks') else array['remarks'] end,
                        'isLegal', g.source <> 'family')
                        order by g.child_id)
                    from guardianship g where g.guardian_id = p.id and not g.ended), '[]'::jsonb) as children,
                coalesce((select jsonb_agg(jsonb_build_object('childID', f.child_id, 'until', f.until_on) order by f.child_id)
                    from \(GuardianshipEnds.ofEnded) f where f.guardian_id = p.id and f.until_on is not null
                        and (select kid.surname from person kid where kid.id = f.child_id) <> \(ErasedName.surname)
                ), '[]'::jsonb) as former_children,
                (select jsonb_agg(jsonb_build_object('childID', r.child_id, 'from', r.from_on, 'until', r.until_on) order by r.id)
                    from pickup_restriction r where \(RestrictedParents.includes("p"))) as pickup_restrictions,
                p.ended
            from person p
            where \(which.rows(by: "p.id"))
            """
        ) { row in
            try RightsChanged(
                personID: row["id"], version: row["rights_number"], roles: row["roles", as: JSON<[RoleHeld]>.self].value,
                children: row["children", as: JSON<[Guardianship]>.self].value,
                formerChildren: row["former_children", as: JSON<[FormerGuardianship]>.self].value,
                pickupRestrictions: row["pickup_restrictions", as: JSON<[PickupRestriction]>?.self]?.value, ended: row["ended"])
        }
    }

    static func contacts(_ which: Which, in transaction: borrowing Transaction) throws -> [ContactChanged] {
        try transaction.records(
            """
            select c.person_id, c.version, c.email, c.email_confirmed, c.email_from_school, c.new_email, c.phone,
                   c.language, c.signature, p.ended
            from contact c join person p on p.id = c.person_id
            where \(which.rows(by: "c.person_id"))
            """
        ) { row in
            try ContactChanged(
                personID: row["person_id"], version: row["version"], email: row["email"], emailConfirmed: row["email_confirmed"],
                emailFromSchool: row["email_from_school"], newEmail: row["new_email"], phone: row["phone"], language: row["language"],
                signature: row["signature"], ended: row["ended"])
        }
    }

    static func listedPhones(_ which: Which, in transaction: borrowing Transaction) throws -> [ListedPhoneChanged] {
        try transaction.records(
            """
            select c.person_id, c.version, coalesce(p.merged_into, p.id) as owner_id,
                nullif(split_part(c.roster_line, '|', 1), '') as phone, c.roster_line = '' as ended
            from contact c join person p on p.id = c.person_id
            where p.kind <> 'pupil' and \(which.rows(by: "c.person_id"))
            """
        ) { row in
            try ListedPhoneChanged(
                accountID: row["person_id"], version: row["version"], personID: row["owner_id"], phone: row["phone"], ended: row["ended"])
        }
    }
}

extension UUID {
    /// Smaller than every identifier we make.
    static let least = UUID(uuid: (0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0))
}

/// The aggregates a change has touched, published together at its end.
struct TouchedPeople {
    var schools: Set<UUID> = []
    var classes: Set<UUID> = []
    var people: Set<UUID> = []
    var pupils: Set<UUID> = []
    var rights: Set<UUID> = []
    var contacts: Set<UUID> = []

    /// Writes the events into the outbox of the transaction that made the change, and into Identity's own Directory, so
    /// that nobody waits here for what Identity itself has just decided.
    func publish(to outbox: Outbox, in transaction: borrowing Transaction) throws {
        func told<E: VersionedEvent>(_ facts: [E]) -> [Told<E>] { facts.map { Told($0, epoch: outbox.epoch) } }
        let moved: [UUID] = try ConsentsAtSchools.moved(among: pupils.union(rights), in: transaction)
        let schools: Set<UUID> = try schools.union(SchoolBuildings.touch(by: classes, in: transaction))
        if !schools.isEmpty {
            let facts = try PeopleFacts.schools(.ids(Array(schools)), in: transaction)
            try outbox.publish(facts, in: transaction)
            try Directory.apply(told(facts), in: transaction)
        }
        if !classes.isEmpty {
            let facts = try PeopleFacts.classes(.ids(Array(classes)), in: transaction)
            try outbox.publish(facts, in: transaction)
            try Directory.apply(told(facts), in: transaction)
        }
        if !people.isEmpty {
            let facts = try PeopleFacts.people(.ids(Array(people)), in: transaction)
            try outbox.publish(facts, in: transaction)
            try Directory.apply(told(facts), in: transaction)
        }
        if !pupils.isEmpty {
            let facts = try PeopleFacts.pupils(.ids(Array(pupils)), in: transaction)
            try outbox.publish(facts, in: transaction)
            try Directory.apply(told(facts), in: transaction)
        }
        if !rights.isEmpty {
            let merged = try GuardianshipEnds.touchMerged(into: Array(rights), in: transaction)
            let facts = try PeopleFacts.rights(.ids(Array(rights) + merged), in: transaction)
            try APIKeyFacts.endScopes(with: facts, to: outbox, in: transaction)
            try outbox.publish(facts, in: transaction)
            try Directory.apply(told(facts), in: transaction)
            try ParticularsFacts.reconcile(guardians: Array(rights), in: transaction, outbox)
        }
        try ConsentsAtSchools.republish(ConsentPurpose.allCases, of: moved, to: outbox, in: transaction)
        try LastDays.correct(of: Array(people), in: transaction, outbox)
        if !contacts.isEmpty {
            try outbox.publish(PeopleFacts.contacts(.ids(Array(contacts)), in: transaction), in: transaction)
            try outbox.publish(PeopleFacts.listedPhones(.ids(Array(contacts)), in: transaction), in: transaction)
        }
    }
}
