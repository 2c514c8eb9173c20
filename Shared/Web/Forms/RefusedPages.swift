import Crypto
import Foundation
import HTTPTypes
import Kernel
import Postgres

/// Pages of refused forms, stored for a day so that the browser fetches them with GET like any other.
///
/// A page that answers a form directly leaves the form in the browser's history: Back and Reload ask whether to send it
/// again. So a browser is redirected to `…?refused=<token>`. Pages are stored encrypted: the key is derived from the
/// token, which is only in the user's URL, and from whom the page is for. No page has a password in it.
struct RefusedPages: Sendable {
    let database: Database

    /// The query parameter that carries the token.
    static let query = "refused"
    static let life: TimeInterval = 86_400
    /// The maximum number of stored pages: the oldest go first, so that nobody fills the disk with wrong passwords.
    static let most: Int64 = 5_000
    /// The cookie that identifies a browser that is not signed in, so that its page opens nowhere else.
    static let cookie = "__Host-zvonok-form"

    /// - Returns: the token of the page.
    func keep(_ page: String, for reader: String, at now: Date) async throws -> String {
        // 122 random bits.
        let token = UUID().text
        let (id, key) = Self.names(token, reader)
        guard let sealed = try AES.GCM.seal(Data(page.utf8), using: key).combined else { throw Problem.failed }
        try await database.transaction { tx in
            let number = try tx.first(
                """
                insert into web_refused_page (id, sealed, kept_until) values (\(id), \(sealed), \(now + Self.life)) returning number
                """, as: Int64.self)
            try tx.execute(
                """
                delete from web_refused_page where number in (
                    select number from web_refused_page where number <= \((number ?? 0) - Self.most) or kept_until < \(now)
                    order by number limit 100 for update skip locked)
                """)
        }
        return token
    }

    /// Returns the stored page of a token; nil when it has expired, or is somebody else's.
    func page(_ token: String, for reader: String, at now: Date) async throws -> Data? {
        let (id, key) = Self.names(token, reader)
        let sealed = try await database.rows(
            "select sealed from web_refused_page where id = \(id) and kept_until >= \(now)", as: Data.self
        ).first
        return try sealed.map { try AES.GCM.open(AES.GCM.SealedBox(combined: $0), using: key) }
    }

    private static func names(_ token: String, _ reader: String) -> (id: Data, key: SymmetricKey) {
        let key = SHA256.hash(data: Data("refused page \(token) \(reader)".utf8))
        return (Data(SHA256.hash(data: Data(key))), SymmetricKey(data: key))
    }
}

extension RefusedPages {
    /// `#amount` for the first field that has an error: the page opens scrolled to it, also without scripts.
    static func firstError(in page: String) -> String {
        let field = page.firstMatch(of: /<[a-z]+ [^<>]*aria-invalid="true"[^<>]*>/)?.output.firstMatch(of: /\sid="([^"]+)"/)?.output.1
        return (field ?? page.firstMatch(of: /class="wrong" id="([^"]+)"/)?.output.1).map { "#\($0)" } ?? ""
    }
}
