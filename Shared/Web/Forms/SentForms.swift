import Crypto
import Foundation
import Kernel
import Postgres

/// Forms that make something new, each of which is done once: those with the partial `once` in them.
///
/// The same form with the same contents, sent again by a second press or after Back, leads where the first one led. Other contents under the
/// same number are a new request and are carried out.
///
/// A form that sets something, a limit or a rule, does not have the partial: setting it again is meant. Forms that move money have an
/// identifier of their own.
struct SentForms: Sendable {
    let database: Database

    /// The name of the form field with the one-time number.
    static let field = "once"
    /// How long a sent form is remembered; a browser fetches an older page anew.
    private static let life: TimeInterval = 7 * 86_400
    /// How long an unfinished claim holds; after that its request is taken for dead.
    private static let longest: TimeInterval = 60

    enum Claim: Sendable, Equatable {
        /// The form is new: carry it out, then call ``SentForms/done(_:ledTo:)`` or ``SentForms/release(_:)``.
        case first
        case repeated(ledTo: String)
        /// An earlier submission of the form is still being carried out.
        case busy
    }

    /// Returns the hash by which a repeated submission is recognized; nil for a form without a one-time number.
    static func id(of form: Form, by person: UUID, to path: String) -> Data? {
        guard let number = form[field], !number.isEmpty else { return nil }
        var hash = SHA256()
        func add(_ text: String) {
            hash.update(data: Data("\(text.utf8.count) ".utf8))
            hash.update(data: Data(text.utf8))
        }
        for text in [person.text, path, number] { add(text) }
        for (name, values) in form.values.sorted(by: { $0.key < $1.key }) { for text in [name, "\(values.count)"] + values { add(text) } }
        for (name, files) in form.files.sorted(by: { $0.key < $1.key }) {
            add(name)
            for file in files {
                add(file.name)
                hash.update(data: file.content)
            }
        }
        return Data(hash.finalize())
    }

    func claim(_ id: Data, at now: Date) async throws -> Claim {
        try await database.transaction { tx in
            try tx.execute(
                """
                delete from web_sent_form where id in (
                    select id from web_sent_form where claimed_at < \(now - Self.life) order by claimed_at limit 100 for update skip locked)
                """)
            let claimed = try tx.execute(
                """
                insert into web_sent_form as sent (id, claimed_at) values (\(id), \(now))
                on conflict (id) do update set claimed_at = excluded.claimed_at
                    where sent.led_to is null and sent.claimed_at < \(now - Self.longest)
                """)
            if claimed == 1 { return .first }
            let ledTo = try tx.first("select led_to from web_sent_form where id = \(id)", as: String?.self)
            return (ledTo ?? nil).map(Claim.repeated) ?? .busy
        }
    }

    func done(_ id: Data, ledTo place: String) async throws {
        try await database.execute("update web_sent_form set led_to = \(place) where id = \(id)")
    }

    /// Drops the claim of a form that was refused or failed, so that it may be sent again.
    func release(_ id: Data) async throws {
        try await database.execute("delete from web_sent_form where id = \(id) and led_to is null")
    }
}
