import Directory
import Foundation
import Kernel
import Postgres

/// Makes a school's stored lists equal to its cards, and gives each gate the list of its format. The caller holds the school's row.
///
/// It compares and does not follow events, so it does not matter what has changed, or how often.
struct ReviewLists {
    /// How long old versions are stored: a gate offline for less than this still gets only the changes.
    static let memory: TimeInterval = 7 * 86_400

    let school: UUID
    let now: Date

    func run(in tx: borrowing Transaction) throws {
        let devices: [Device] = try Device.all(of: school, in: tx)
        let gates = devices.filter { $0.settings.keepsList && !$0.isEnded }
        let ownLists: ReviewOwnLists = ReviewOwnLists(school: school, devices: devices)
        let formats = Dictionary(grouping: gates) { AllowList.key(of: $0.settings) }
        try tx.pipeline([
            "delete from list_delivery where school_id = \(school) and device_id <> all(\(gates.map(\.id)))",
            "delete from list_user u where u.school_id = \(school) and not exists (select from card c where c.id = u.card_id)",
        ])
        var expiry: Date?
        try ownLists.forgetOthers(in: tx)
        if !gates.isEmpty || !ownLists.isEmpty {
            let zone = try Directory.zone(of: school, in: tx)
            let today = zone.day(of: now)
            let cards = try Admission.cards(of: school, in: tx) + Admission.cards(finishing: today, at: school, in: tx)
            let forgetting: Date? = try ownLists.run(cards: cards, on: today, at: now, in: tx)
            // Without a list of ours too: by its number a card finds a school that its holder has left today.
            let users = try userNumbers(of: cards, in: tx)
            for (key, own) in formats.sorted(by: { $0.key < $1.key }) {
                let settings = own[0].settings
                let contents = ListContents(of: cards, as: settings.cards, withShortCodes: settings.make.takesShortCodes, on: today)
                let list = try store(contents, as: key, users: users, in: tx)
                // Not due at `now`, which the database may round up: the gate would then wait for the next round.
                try tx.execute(
                    """
                    insert into list_delivery as known (device_id, school_id, list_id, due_at)
                    select unnest(\(own.map(\.id))), \(school)::uuid, \(list)::uuid, 'epoch'::timestamptz
                    on conflict (device_id) do update set
                        list_id = excluded.list_id, held = null, confirmed_at = null, sent = null, attempts = 0, requests = 0, due_at = excluded.due_at
                    where known.list_id <> excluded.list_id
                    """)
            }
            expiry = cards.compactMap(\.validUntil).filter { $0 >= today }.min().map { zone.start(of: $0 + 1) }
            expiry = [expiry, forgetting].compactMap(\.self).min()
        }
        // A day later than it could be, so that one review forgets a whole day's versions.
        try tx.pipeline([
            "delete from allow_list where school_id = \(school) and format <> all(\(Array(formats.keys)))",
            """
            update list_school set review_at = least(\(expiry)::timestamptz, (
                select min(v.replaced_at) + make_interval(secs => \(Self.memory + 86_400))
                from allow_list l join allow_list_version v on v.list_id = l.id where l.school_id = \(school)))
            where school_id = \(school)
            """,
        ])
    }

    /// Numbers every card, a blocked one too: by its number a deleted card still finds the schools that it concerned.
    private func userNumbers(of cards: [Card], in tx: borrowing Transaction) throws -> [UUID: Int] {
        var numbers = Dictionary(
            try tx.rows("select card_id, number from list_user where school_id = \(school)", as: UUID.self, Int.self),
            uniquingKeysWith: { first, _ in first })
        let new = cards.map(\.id).filter { numbers[$0] == nil }.sorted()
        guard !new.isEmpty else { return numbers }
        // A terminal would replace the user that it already knows by that number.
        let taken = Set(
            try tx.rows(
                "select t.number from device d join terminal_user t on t.device_id = d.id where d.school_id = \(school)", as: String.self
            ).compactMap { Int($0) })
        var last = try tx.first("select last_user from list_school where school_id = \(school)", as: Int.self) ?? 0
        for card in new {
            repeat { last += 1 } while taken.contains(last)
            numbers[card] = last
        }
        try tx.pipeline([
            "insert into list_user (school_id, card_id, number) select \(school)::uuid, * from unnest(\(new), \(new.compactMap { numbers[$0] }))",
            "update list_school set last_user = \(last) where school_id = \(school)",
        ])
        return numbers
    }

    /// Stores the list's changes, if any, under a new version, and returns the list's ID.
    private func store(_ contents: ListContents, as format: String, users: [UUID: Int], in tx: borrowing Transaction) throws -> UUID {
        let known = try tx.first("select id from allow_list where school_id = \(school) and format = \(format)", as: UUID.self)
        let list = known ?? .v7()
        let wanted = Set(
            contents.opening.compactMap { text, card in users[card.id].map { GateList.Entry(card: text, user: $0, until: card.validUntil) }
            })
        let stored = Set(
            try tx.records(
                "select card, user_number, until_on from allow_list_entry where list_id = \(list) and not is_removed",
                as: GateList.Entry.self))
        if known == nil || wanted != stored {
            let version = try nextVersion(in: tx)
            let removed = Array(stored.subtracting(wanted))
            let added = Array(wanted.subtracting(stored))
            // An entry with another last day is in both, and ends up as added.
            try tx.pipeline([
                """
                insert into allow_list (id, school_id, format, version, cards) values (\(list), \(school), \(format), \(version), \(wanted.count))
                on conflict (id) do update set version = excluded.version, cards = excluded.cards
                """,
                "update allow_list_version set replaced_at = \(now) where list_id = \(list) and replaced_at is null",
                "insert into allow_list_version (list_id, version) values (\(list), \(version))",
                """
                update allow_list_entry e set is_removed = true, until_on = null, version = \(version)
                from unnest(\(removed.map(\.user)), \(removed.map(\.card))) as gone (user_number, card)
                where e.list_id = \(list) and e.user_number = gone.user_number and e.card = gone.card
                """,
                """
                insert into allow_list_entry (list_id, is_removed, version, user_number, card, until_on)
                select \(list)::uuid, false, \(version)::bigint, * from unnest(\(added.map(\.user)), \(added.map(\.card)), \(added.map(\.until)))
                on conflict (list_id, user_number, card) do update set is_removed = false, version = excluded.version, until_on = excluded.until_on
                """,
            ])
        }
        try tx.pipeline([
            """
            update allow_list set alike = \(contents.alike), too_short = \(contents.tooShort), doubtful = \(contents.doubtful)
            where id = \(list) and (alike <> \(contents.alike) or too_short <> \(contents.tooShort) or doubtful <> \(contents.doubtful))
            """,
            "delete from allow_list_version where list_id = \(list) and replaced_at < \(now - Self.memory)",
            """
            delete from allow_list_entry
            where list_id = \(list) and is_removed and version <= (select min(version) from allow_list_version where list_id = \(list))
            """,
        ])
        return list
    }

    /// Returns a new list version, based on the time in milliseconds so that no version is reused after a restore.
    private func nextVersion(in tx: borrowing Transaction) throws -> Int64 {
        let clock = Int64(now.timeIntervalSince1970 * 1000)
        return try tx.first(
            "update list_school set version = greatest(version + 1, \(clock)) where school_id = \(school) returning version", as: Int64.self
        )
            ?? clock
    }
}
