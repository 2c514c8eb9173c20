import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
public import Web

/// The notice on a first page that names the lost periods of all services and what to check, until its reader confirms them.
///
/// It also leads to each service's list of protective acts that a restore could not apply, while the list has lines for the reader.
struct LossNotice: Sendable {
    private struct Loss: Sendable {
        /// Stands for the reader, the service and the period.
        let id: UUID
        let service: String
        let period: DateInterval
    }

    static let seen: Input<String> = Input.raw("seen", isTrimmed: true)

    let reader: LossReader
    let service: String
    let database: Database

    var formAddress: String { "/\(service)/lost-writes" }

    func notice(for visit: Visit) async throws -> FirstPageNotice? {
        let (losses, lists): ([Loss], [String]) = try await database.read { try unconfirmed(for: visit, in: $0) }
        let links: [LinkRow.Link] = reader.links(to: Set(lists), visit)
        let reminder: [String] =
            reader == .director && !lists.isEmpty
            ? [visit.tr("The office or the nurse has yet to enter lost bans or allergies again. Their first pages lead to the lists.")] : []
        guard !losses.isEmpty else {
            let title: String = visit.tr("Some bans and restrictions have not come back after the restore.")
            return lists.isEmpty ? nil : FirstPageNotice(title: title, sentences: reminder, links: links, confirmation: nil)
        }
        let periods: [String] = Self.merged(losses.map(\.period)).map { period in
            // The clock shows minutes, so the end is rounded up.
            visit.tr("in the time from %@ to %@", Self.text(period.start, visit), Self.text(period.end + 59, visit))
        }
        return FirstPageNotice(
            title: visit.tr("What was entered %@ may be lost.", periods.joined(separator: "; ")),
            sentences: reader.checks(afterLossIn: Set(losses.map(\.service)), visit) + reminder, links: links,
            confirmation: FirstPageNotice.Confirmation(address: formAddress, seen: losses.map(\.id.text).joined(separator: " ")))
    }

    /// Confirms only the periods that the page showed, because another may have been recorded since.
    func confirm(_ visit: Visit) async throws -> Answer {
        guard let seen: String = try await visit.formReader()[Self.seen], !seen.isEmpty else { throw Problem.badRequest }
        try await database.transaction { tx in
            let ids: [UUID] = try unconfirmed(for: visit, in: tx).losses.map(\.id).filter { seen.contains($0.text) }
            try tx.execute("insert into confirmed_loss (id, confirmed_at) select unnest(\(ids)), \(visit.now) on conflict do nothing")
        }
        return .seeOther(reader.firstPage)
    }

    /// Returns the periods, and the services that list acts for the reader. The director hears of all his school's lists.
    ///
    /// It reads with one statement, since every visit of a first page pays for it.
    private func unconfirmed(for visit: Visit, in tx: borrowing Transaction) throws -> (losses: [Loss], lists: [String]) {
        let person: UUID = visit.viewer.personID
        let rows: [(Loss?, [String])] = try tx.records(
            """
            select loss.id, loss.service, loss.starts_at, loss.ends_at, acts.lists
            from (
                select array(
                    select l.service from \(Directory.rolesHeld) held join open_list l on l.school_id = held.school_id
                    where held.person_id = \(person) and held.role = any(\(reader.roles.map(\.rawValue)))
                        and (l.role = held.role or \(reader == .director))) as lists
            ) acts
            left join (
                select one.*, md5(concat_ws(' ', \(person.text)::text, one.service, extract(epoch from one.ends_at)::bigint))::uuid as id
                from \(LostWrites.ofAllServices(own: service)) one where one.ends_at > \(visit.now - LostWrites.recent)
            ) loss on not exists (select from confirmed_loss c where c.id = loss.id)
            order by loss.starts_at, loss.service
            """
        ) { row in
            let lists: [String] = try row["lists"]
            guard let id: UUID = try row["id", as: UUID?.self] else { return (nil, lists) }
            let start: Date = try row["starts_at"]
            let end: Date = try row["ends_at"]
            return (Loss(id: id, service: try row["service"], period: DateInterval(start: min(start, end), end: end)), lists)
        }
        return (rows.compactMap(\.0), rows.first?.1 ?? [])
    }

    /// Joins periods that touch on a clock with minutes. They must be sorted by their starts; each restored service records its own.
    private static func merged(_ periods: [DateInterval]) -> [DateInterval] {
        periods.reduce(into: []) { merged, period in
            guard let last: DateInterval = merged.last,
                (period.start.timeIntervalSince1970 / 60).rounded(.down) <= (last.end.timeIntervalSince1970 / 60).rounded(.up)
            else { return merged.append(period) }
            merged[merged.count - 1].end = max(last.end, period.end)
        }
    }

    private static func text(_ moment: Date, _ visit: Visit) -> String {
        "\(visit.format.date(visit.zone.day(of: moment), thisYear: visit.today.year)), \(visit.format.time(moment))"
    }
}

extension SchoolService {
    /// Returns the routes with the notice of lost writes above a role's first page, and with the form that confirms it.
    public static func warning(_ reader: LossReader, in routes: RouteBook, _ parts: Parts) -> RouteBook {
        let notice: LossNotice = LossNotice(reader: reader, service: name, database: parts.database)
        var book: RouteBook = routes
        book.showNotice(above: reader.route) { try await notice.notice(for: $0) }
        book.post(notice.formAddress, .seeOneself, about: .oneself, inputs: LossNotice.seen) { try await notice.confirm($0) }
        return book
    }
}
