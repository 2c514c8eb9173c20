import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A text that somebody is asked to agree to, with what he has decided.
struct ConsentLine: Sendable, Equatable {
    let textID: UUID
    let purpose: ConsentPurpose
    let title: String
    let version: Int
    /// Of a school; nil for the installation's text.
    let schoolID: UUID?
    let schoolName: String?
    let last: ConsentDecision?
    /// Who decided last; nil when it was the person himself.
    let lastBy: PersonName?
    /// Whether the last decision was a consent that has lapsed with its giver's rights, and so is not `last`.
    var hasLapsed = false
    /// The text that the last decision was about.
    var decidedTextID: UUID?

    var state: ConsentState { ConsentState(last, present: version) }
    /// The address of the earlier wording for which a consent stands.
    var earlierText: String? { state == .outdated ? decidedTextID.map { Routes.address("/identity/consent-texts/{text}", $0) } : nil }
    var isShown: Bool { purpose.isAsked || last != nil }
    var isAwaited: Bool { purpose.isAsked && (state == .open || state == .outdated) }

    /// Returns the line's purpose, with its school if another of `lines` has the same purpose.
    func label(among lines: [ConsentLine], _ visit: Visit) -> String {
        let words: String = visit.tr(purpose.text)
        guard let schoolName, lines.contains(where: { $0.purpose == purpose && $0.textID != textID }) else { return words }
        return "\(words) · \(schoolName)"
    }
}

/// A class with how many of its pupils' families have agreed to what.
struct ClassConsents: Sendable, Equatable {
    let id: UUID
    let name: ClassName
    let schoolID: UUID
    let schoolName: String
    let pupils: Int
    /// Of what is asked, or was decided by somebody.
    let given: [ConsentPurpose: Int]
}

/// What a person is asked, by the schools he has to do with: the school's own words where it has some, else the installation's.
enum ConsentsOf {
    /// - Parameter among: the schools whose questions the reader may know; nil for all.
    static func read(_ personID: UUID, among: Set<UUID>? = nil, in transaction: borrowing Transaction) throws -> [ConsentLine] {
        try all(personID, among: among, in: transaction).filter(\.isShown)
    }

    /// With what no page asks for: programs still record decisions about it.
    static func all(_ personID: UUID, among: Set<UUID>? = nil, in transaction: borrowing Transaction) throws -> [ConsentLine] {
        let kind = try transaction.first("select kind from person where id = \(personID)", as: String.self)
            .flatMap(InvitationKind.init(rawValue:))
        guard let kind else { return [] }
        let schools = try SchoolsOf.person(personID, in: transaction).filter { among?.contains($0) ?? true }
        return try lines([(personID, schools)], ConsentPurpose.concerning(kind), in: transaction)[personID] ?? []
    }

    /// Returns whether e-mails rest on a consent to personal data that none of the person's present lines shows.
    ///
    /// A consent to a former school's text, or to a text that the school has replaced, serves until the family decides on the present one.
    static func restsOnEarlier(_ personID: UUID, _ lines: [ConsentLine], in transaction: borrowing Transaction) throws -> Bool {
        guard lines.allSatisfy({ $0.purpose != .personalData || $0.state == .open && !$0.hasLapsed }) else { return false }
        let isGiven: Bool? = try transaction.first(
            """
            select c.given from consent c join consent_text t on t.id = c.text_id
            where c.person_id = \(personID) and t.purpose = \(ConsentPurpose.personalData.rawValue) and c.cancelled_at is null
                and not \(LapsedConsents.condition)
            order by c.at desc, c.id desc limit 1
            """, as: Bool.self)
        return isGiven == true
    }

    /// Returns the lines of all pupils of a class at once.
    static func ofClass(
        _ classID: UUID, school: UUID, in transaction: borrowing Transaction
    ) throws -> [(id: UUID, name: PersonName, lines: [ConsentLine])] {
        let pupils = try transaction.records(
            """
            select p.id, p.surname, p.given_name, p.patronymic from pupil u join person p on p.id = u.person_id
            where u.class_id = \(classID) and not u.ended order by \(SQL.nameOrder(of: "p")), p.id
            """
        ) { row in try (id: row["id", as: UUID.self], name: row.name()) }
        let lines = try lines(pupils.map { ($0.id, [school]) }, ConsentPurpose.allCases, in: transaction)
        return pupils.map { (id: $0.id, name: $0.name, lines: lines[$0.id] ?? []) }
    }

    /// How far the classes have come of which somebody reads the consents: his own class, or all of the schools he works for.
    static func classes(for viewer: UUID, in transaction: borrowing Transaction) throws -> [ClassConsents] {
        let reach = Permission.seeConsents.roles
        let schools = try transaction.rows(
            """
            select distinct school_id from role_held
            where person_id = \(viewer) and role = any(\(reach.filter { $0.value == .wholeSchool }.map(\.key.rawValue)))
              and class_id is null and not ended
            """, as: UUID.self)
        let rows = try transaction.records(
            """
            select c.id, c.grade, c.letter, c.school_id, s.name as school_name,
                array(select u.person_id from pupil u where u.class_id = c.id and not u.ended) as pupils
            from class c join school s on s.id = c.school_id
            where not c.ended and (c.school_id = any(\(schools)) or c.id = any(array(
                select r.class_id from role_held r
                where r.person_id = \(viewer) and r.role = any(\(reach.keys.map(\.rawValue))) and not r.ended)))
            order by s.name, s.id
            """
        ) { row in
            try (
                id: row["id", as: UUID.self], name: row.className(),
                school: (id: row["school_id", as: UUID.self], name: row["school_name", as: String.self]), pupils: row["pupils", as: [UUID].self]
            )
        }
        let decided = try lines(rows.flatMap { row in row.pupils.map { ($0, [row.school.id]) } }, ConsentPurpose.allCases, in: transaction)
        return rows.map { row in
            ClassConsents(
                id: row.id, name: row.name, schoolID: row.school.id, schoolName: row.school.name, pupils: row.pupils.count,
                given: Dictionary(
                    uniqueKeysWithValues: purposes(shownAmong: row.pupils.flatMap { decided[$0] ?? [] }).map { purpose in
                        (purpose, row.pupils.count { pupil in decided[pupil]?.contains { $0.purpose == purpose && $0.state.holds } ?? false })
                    }))
        }
    }

    /// The columns of a table of these lines.
    static func purposes(shownAmong lines: [ConsentLine]) -> [ConsentPurpose] {
        ConsentPurpose.allCases.filter { purpose in purpose.isAsked || lines.contains { $0.purpose == purpose && $0.isShown } }
    }

    private struct Text {
        let id: UUID
        let purpose: ConsentPurpose
        let schoolID: UUID?
        let schoolName: String?
        let version: Int
        let title: String
        /// Whether the school's texts began with one from its data policy, which earlier decisions outlast.
        let keepsDecisions: Bool
    }

    private struct Stream: Hashable {
        let purpose: ConsentPurpose
        let school: UUID?
    }

    private static func lines(
        _ people: [(id: UUID, schools: [UUID])], _ purposes: [ConsentPurpose], in transaction: borrowing Transaction
    ) throws -> [UUID: [ConsentLine]] {
        let texts = try transaction.records(
            """
            select distinct on (t.purpose, t.school_id) t.id, t.purpose, t.school_id, s.name as school_name, t.version, t.title,
                first_value(t.is_from_policy) over (partition by t.purpose, t.school_id order by t.version) as keeps_decisions
            from consent_text t left join school s on s.id = t.school_id
            where t.school_id is null or t.school_id = any(\(Array(Set(people.flatMap(\.schools)))))
            order by t.purpose, t.school_id, t.version desc
            """
        ) { row -> Text? in
            guard let purpose = try ConsentPurpose(rawValue: row["purpose"]) else { return nil }
            return try Text(
                id: row["id"], purpose: purpose, schoolID: row["school_id"], schoolName: row["school_name"], version: row["version"],
                title: row["title"], keepsDecisions: row["keeps_decisions"])
        }
        var newest: [Stream: Text] = [:]
        for case let text? in texts { newest[Stream(purpose: text.purpose, school: text.schoolID)] = text }
        struct Key: Hashable {
            let person: UUID
            let stream: Stream
        }
        let decisions = try transaction.records(
            """
            select distinct on (c.person_id, t.purpose, t.school_id) c.person_id, t.purpose, t.school_id, t.version, c.given, c.at,
                   c.text_id, b.surname, b.given_name, b.patronymic, c.by_person_id = c.person_id as is_own, l.is_lapsed,
                   first_value(l.is_lapsed) over (
                       partition by c.person_id, t.purpose, t.school_id order by c.at desc, c.id desc) as is_last_lapsed
            from consent c join consent_text t on t.id = c.text_id join person b on b.id = c.by_person_id
                cross join lateral (select \(LapsedConsents.condition) as is_lapsed offset 0) l
            where c.person_id = any(\(people.map(\.id))) and c.cancelled_at is null
            order by c.person_id, t.purpose, t.school_id, l.is_lapsed, c.at desc, c.id desc
            """
        ) { row -> (Key, (decision: ConsentDecision?, by: PersonName?, hasLapsed: Bool, text: UUID?))? in
            guard let purpose = try ConsentPurpose(rawValue: row["purpose"]) else { return nil }
            let key = try Key(person: row["person_id"], stream: Stream(purpose: purpose, school: row["school_id"]))
            let decision = try ConsentDecision(version: row["version"], isGiven: row["given"], at: row["at"])
            let by: PersonName? = try row["is_own", as: Bool.self] ? nil : row.name()
            let hasLapsed: Bool = try row["is_last_lapsed"]
            // An earlier consent of the other parent takes the place of a lapsed one; an overruled refusal does not.
            let isOpen: Bool = try row["is_lapsed", as: Bool.self] || hasLapsed && !decision.isGiven
            let text: UUID = try row["text_id"]
            return (key, isOpen ? (nil, nil, true, nil) : (decision, by, hasLapsed, text))
        }
        let last = Dictionary(decisions.compactMap(\.self), uniquingKeysWith: { $1 })
        var result: [UUID: [ConsentLine]] = [:]
        for (person, schools) in people {
            var seen: Set<Stream> = []
            for purpose in purposes {
                // Somebody who belongs to no school is asked by the installation alone.
                for school in schools.isEmpty ? [nil] : schools.map(Optional.some) {
                    let own = Stream(purpose: purpose, school: school)
                    let stream = newest[own] == nil ? Stream(purpose: purpose, school: nil) : own
                    guard let text = newest[stream], seen.insert(stream).inserted else { continue }
                    var latest = last[Key(person: person, stream: stream)]
                    if latest == nil, text.keepsDecisions {
                        latest = last[Key(person: person, stream: Stream(purpose: purpose, school: nil))]
                        // No text has version 0, so the decision counts as one about an earlier wording.
                        let earlier: ConsentDecision? = latest?.decision.map { ConsentDecision(version: 0, isGiven: $0.isGiven, at: $0.at) }
                        latest?.decision = earlier
                    }
                    result[person, default: []].append(
                        ConsentLine(
                            textID: text.id, purpose: purpose, title: text.title, version: text.version, schoolID: text.schoolID,
                            schoolName: text.schoolName, last: latest?.decision, lastBy: latest?.by,
                            hasLapsed: latest?.hasLapsed ?? false, decidedTextID: latest?.text))
                }
            }
        }
        return result
    }
}
