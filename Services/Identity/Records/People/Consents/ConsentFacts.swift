import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// What Identity says of consents: whether the school may act by one.
///
/// Every decision is said. Notifier sends no letter that stands on a consent which nobody has given; Canteen shows no diet
/// once the consent to it is taken back.
///
/// Nothing is said of somebody who has never decided, until a guardian comes into the cabinet. There he is asked for himself and for the
/// children he represents. From then on what he has not given stops what goes to him; what he takes back, what goes to anybody.
enum ConsentFacts {
    /// Says of a guardian who has come in, and of his children, which consent to keep their data nobody has decided.
    static func sayUndecided(of guardian: UUID, at now: Date, to outbox: Outbox, in transaction: borrowing Transaction) throws {
        let purpose = ConsentPurpose.personalData
        let undecided = try transaction.rows(
            """
            select a.id from (
                select id from person where id = \(guardian) and kind = 'guardian' and not ended
                union all
                select child_id from guardianship where guardian_id = \(guardian) and source <> 'family' and not ended) as a
            where exists (select from consent_text where purpose = \(purpose.rawValue)) and not exists (
                select from consent c join consent_text t on t.id = c.text_id where c.person_id = a.id and t.purpose = \(purpose.rawValue))
            order by a.id
            """, as: UUID.self)
        for person in undecided {
            // The version counts decisions: the first one is newer than this.
            try outbox.publish(
                ConsentChanged(consentID: id(person, purpose), version: 0, personID: person, kind: purpose.kind, holds: false, at: now),
                in: transaction)
        }
    }

    static func publish(_ person: UUID, _ purpose: ConsentPurpose, to outbox: Outbox, in transaction: borrowing Transaction) throws {
        if let fact = try fact(person, purpose, in: transaction) { try outbox.publish(fact, in: transaction) }
    }

    /// Several of one person and kind may stand beside each other, his school's and the installation's: it holds while one does.
    private static func fact(_ person: UUID, _ purpose: ConsentPurpose, in transaction: borrowing Transaction) throws -> ConsentChanged? {
        let decided = try transaction.first(
            """
            select count(*) + count(c.cancelled_at) + coalesce((select turns from consent_lapse where person_id = \(person)), 0), max(c.at)
            from consent c join consent_text t on t.id = c.text_id
            where c.person_id = \(person) and t.purpose = \(purpose.rawValue)
            """, as: Int64.self, Date?.self)
        guard let (version, last) = decided, let last else { return nil }
        let lines: [ConsentLine] = try ConsentsOf.read(person, in: transaction).filter { $0.purpose == purpose }
        let isGiven: Bool = lines.contains(where: \.state.holds)
        // Canteen hides allergies when it hears that this consent does not hold. Only a withdrawal may cause that: never a lapse,
        // a cancelled paper, or another school's text.
        var holds: Bool = isGiven
        if purpose == .personalData, !isGiven { holds = try ConsentsOf.restsOnEarlier(person, lines, in: transaction) }
        if purpose == .health, !isGiven {
            let isLastGiven: Bool? = try transaction.first(
                """
                select c.given from consent c join consent_text t on t.id = c.text_id
                where c.person_id = \(person) and t.purpose = \(purpose.rawValue) and c.cancelled_at is null
                order by c.at desc, c.id desc limit 1
                """, as: Bool.self)
            holds = isLastGiven != false && !lines.contains { $0.state == .withdrawn }
        }
        return ConsentChanged(
            consentID: id(person, purpose), version: version, personID: person, kind: purpose.kind, holds: holds, isGiven: isGiven,
            at: last)
    }

    private static func id(_ person: UUID, _ purpose: ConsentPurpose) -> UUID { .derived(from: person, "consent \(purpose.rawValue)") }

    /// By person: whoever has decided anything, all his kinds together. The identifiers that follow are the persons'.
    static func page(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [ConsentChanged] {
        let decided = try transaction.rows(
            "select distinct c.person_id, t.purpose from consent c join consent_text t on t.id = c.text_id", as: UUID.self, String.self)
        let known = decided.compactMap { person, word in ConsentPurpose(rawValue: word).map { (id(person, $0), person, $0) } }
            .sorted { $0.0.text < $1.0.text }.filter { one in page.after.map { $0.text < one.0.text } ?? true }
        return try known.prefix(page.limit).compactMap { try fact($0.1, $0.2, in: transaction) }
    }
}

extension ConsentPurpose {
    var kind: ConsentKind {
        switch self {
        case .personalData: .personalData
        case .photos: .photos
        case .results: .results
        case .health: .health
        }
    }

    /// What holds without it; English, the catalogue has the Russian.
    ///
    /// - Parameters:
    ///   - state: how things stand with it now.
    ///   - isOfChild: whether it is about a child, decided by who answers for him.
    ///   - isAwaited: whether the family has not decided yet, and does without what stands on it.
    ///   - hasOther: whether another consent to personal data is in force.
    func effect(in state: ConsentState, isOfChild: Bool, isAwaited: Bool, hasOther: Bool = false) -> String {
        switch self {
        case .personalData where hasOther && state == .withdrawn:
            "You have withdrawn this consent. E-mails stop only if you withdraw it for every school."
        case .personalData where state == .withdrawn:
            isOfChild
                ? "Nobody gets e-mails about the child now. You keep your account."
                : "You get no evening e-mail now, only e-mails about signing in."
        case .personalData where hasOther:
            state.holds
                ? "E-mails stop only if you withdraw this consent for every school."
                : "A consent that was given earlier or for another school is still in force."
        case .personalData where isAwaited:
            isOfChild
                ? "Without it, you get no e-mails about your child."
                : "Without it, you get no evening e-mail, only e-mails about signing in."
        case .personalData:
            isOfChild
                ? "If you withdraw it, nobody gets e-mails about the child. You keep your account."
                : "If you withdraw it, the evening e-mail stops. You still get e-mails about signing in."
        case .photos, .results:
            "It is not asked for here any more and changes nothing for you. The school sees your decision in the list of the class."
        case .health where state == .open:
            "Until you decide, the nurse, teacher, tutor, cook and cashier see allergies and diet. To hide them, consent, then withdraw."
        case .health where state == .withdrawn:
            "Nobody at the school sees allergies or diet now, and the till gives no warning."
        case .health:
            "If you withdraw it, nobody at the school sees allergies or diet. Until then the nurse, teacher, tutor, cook and cashier do."
        }
    }
}
