import HTTPTypes

/// The first page of an application on Apple's Home Screen, which uses no cookie.
///
/// Safari copies its cookies into a new application, and the two stores then live apart. Both would renew the same token, which ends
/// the session as stolen. So `app.js` has a new application discard its copies, and otherwise leads on at once.
struct InstalledStartPage: Page {
    static let template: String = "installed-start"
    let title: String
    let section: String = ""
    let next: String
}

extension RouteBook {
    /// Adds the `start_url` of the service's web manifest, and the request that discards copied cookies without ending their session.
    public mutating func installedStart(at path: String, leadingTo next: String) {
        open(.get, path) { visit in
            let agent: String = visit.head[.userAgent] ?? ""
            guard agent.contains("AppleWebKit"), !agent.contains("Chrome/") else { return .seeOther(next) }
            return .page(InstalledStartPage(title: visit.tr("Opening…"), next: next))
        }
        open(.post, path) { _ in
            Answer.noContent.settingCookie(SessionToken.cookie, "", seconds: 0).settingCookie(SessionToken.renewalCookie, "", seconds: 0)
        }
    }
}
