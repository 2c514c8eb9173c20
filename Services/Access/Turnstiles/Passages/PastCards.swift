import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The history of the cards that may match some numbers, for judging readings as of their own time.
///
/// A reading may have waited in its device for weeks, while its card was blocked or went to somebody else.
struct PastCards {
    private struct Known {
        let card: Card
        let givenAt: Date
        /// The card's earlier statuses, oldest first.
        let former: [(status: CardStatus, until: Date)]
        /// The schools where the card's owner studies or works now.
        let schools: [UUID]
        /// When a temporary card ended that has not come back to the school.
        let unreturnedSince: Date?

        func card(at time: Date) -> Card { former.first { time < $0.until }.map { card(with: $0.status) } ?? card }

        func card(with status: CardStatus) -> Card {
            Card(
                id: card.id, personID: card.personID, number: card.number, written: card.written, kind: card.kind, status: status,
                validUntil: card.validUntil, version: card.version)
        }
    }

    /// A number that was seen at a school.
    struct Question {
        let number: CardNumber
        let schoolID: UUID
        let time: Date
        let day: Day
        /// Whether somebody has gone through with it.
        let hasPassed: Bool
    }

    private let byLowBits: [Int: [Known]]

    /// Returns the `Admission` of each number as of its own time.
    ///
    /// It takes one statement, and four more if a card's owner is not at the school now.
    static func admissions(of questions: [Question], in tx: borrowing Transaction) throws -> [Admission] {
        guard !questions.isEmpty else { return [] }
        let past = try PastCards(lowBits: Set(questions.map(\.number.low16)), in: tx)
        let found = try questions.map { question in
            let cards = past.cards(of: question.number, at: question.time)
            return try cards.isEmpty && question.hasPassed ? past.unreturnedCards(question, in: tx) : cards
        }
        let away = zip(questions, found).flatMap { question, cards in
            cards.filter { !$0.schools.contains(question.schoolID) }.map { (person: $0.card.personID, day: question.day) }
        }
        let others = try Others(Set(away.map(\.person)), since: away.map(\.day).min(), in: tx)
        return zip(questions, found).map { question, cards in
            let here = cards.filter { $0.schools.contains(question.schoolID) || others.includes($0.card.personID, $0.schools, question) }
            if here.isEmpty, !cards.isEmpty { return .refused(.notOfThisSchool, nil) }
            return Admission.of(question.number, among: here.map(\.card), on: question.day)
        }
    }

    private init(lowBits: Set<Int>, in tx: borrowing Transaction) throws {
        let lowBits = Array(lowBits)
        let rows = try tx.records(
            """
            select c.id, c.person_id, c.written, c.value, c.mask, c.kind, c.status, c.valid_until, c.version, c.is_lost, c.given_at,
                former.statuses, former.ends,
                case when c.kind = 'temporary' and c.status = 'ended' and c.left_as is null then (
                    select c.changed_at from spare_card s where s.card_id = c.id and not s.ended limit 1
                ) end as unreturned_since,
                array(select p.school_id from \(Directory.peopleOfSchools) p where p.person_id = c.person_id) as schools
            from (
                select * from card where status <> 'ended' and low16 = any(\(lowBits))
                union all select * from card where status = 'ended' and low16 = any(\(lowBits))
            ) c cross join lateral (
                select coalesce(array_agg(status order by until_at), '{}') as statuses, coalesce(array_agg(until_at order by until_at), '{}') as ends
                from former_card_status where card_id = c.id
            ) former
            """
        ) { row in
            let former = try zip(row["statuses", as: [String].self], row["ends", as: [Date].self])
            return try Known(
                card: Card(row: row), givenAt: row["given_at"], former: former.map { (CardStatus(rawValue: $0) ?? .ended, $1) },
                schools: row["schools"], unreturnedSince: row["unreturned_since"])
        }
        byLowBits = Dictionary(grouping: rows, by: \.card.number.low16)
    }

    /// Returns the cards that matched a number at a given time, except those ended by then.
    private func cards(of number: CardNumber, at time: Date) -> [(card: Card, schools: [UUID])] {
        let alike = (byLowBits[number.low16] ?? []).filter { $0.card.number.matches(number) }
        // A school enters its cards after they are in use: what a number did before it was entered is its first owner's.
        func isFirst(_ one: Known) -> Bool {
            one.card.kind != .temporary && !alike.contains { $0.givenAt < one.givenAt && $0.card.number.matches(one.card.number) }
        }
        func open(givenBy moment: Date) -> [(card: Card, schools: [UUID])] {
            alike.filter { $0.givenAt <= moment || isFirst($0) }.map { ($0.card(at: time), $0.schools) }.filter { $0.0.status != .ended }
        }
        let found = open(givenBy: time)
        // A card goes from the guard's hand straight to a gate whose clock is a little behind.
        return found.isEmpty ? open(givenBy: time + DeviceClock.tolerance) : found
    }

    /// Returns the temporary card that its borrower has not given back: as expired if it ran out, and as blocked if it was lost before.
    private func unreturnedCards(_ question: Question, in tx: borrowing Transaction) throws -> [(card: Card, schools: [UUID])] {
        try (byLowBits[question.number.low16] ?? []).compactMap { known in
            guard let since = known.unreturnedSince, since <= question.time, known.card.number.matches(question.number) else { return nil }
            let endedOn: Day = try Directory.zone(of: question.schoolID, in: tx).day(of: since)
            return (known.card(with: known.card.validUntil ?? endedOn < endedOn ? .active : .blocked), known.schools)
        }
    }

    /// Decides which people count at a school although they neither study nor work there now.
    private struct Others {
        private var stays: [UUID: [ClassStay]] = [:]
        private var belonging: [UUID: Set<UUID>] = [:]
        private var records: [UUID: PersonRecord] = [:]
        private var moves: [DayPlaces] = []

        init(_ people: Set<UUID>, since day: Day?, in tx: borrowing Transaction) throws {
            guard let day else { return }
            stays = Dictionary(grouping: try Directory.stays(ofPupils: Array(people), in: tx), by: \.personID)
            belonging = try Directory.belonging(of: people, on: day, in: tx)
            records = try Directory.people(Array(people), in: tx)
            moves = try Directory.moves(of: Array(people), during: DayRange(from: day, until: nil), in: tx)
        }

        /// Whether a person who is not at the school now counts there for this reading.
        ///
        /// A pupil of that day counts, and one who began it there. If the gate let the person through, so does a pupil whom
        /// a later order has moved from an earlier day, a member of one of the school's clubs,
        /// and somebody whom no other school claims: their enrolment may not have arrived yet, and they are in
        /// the building.
        func includes(_ person: UUID, _ schools: [UUID], _ question: Question) -> Bool {
            let school = question.schoolID
            if stays[person]?.contains(where: { $0.schoolID == school && $0.includes(question.day) }) == true { return true }
            let finished = moves.filter { $0.pupilID == person && $0.finishing(at: school) != nil }.map(\.day)
            if finished.contains(question.day) { return true }
            guard question.hasPassed else { return false }
            if finished.contains(where: { question.day < $0 }) { return true }
            return belonging[person]?.contains(school) == true || schools.isEmpty && (records[person]?.schoolID ?? school) == school
        }
    }
}
