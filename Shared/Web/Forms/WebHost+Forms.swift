import Directory
import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Logging

extension WebHost {
    /// Returns the response to a form; a browser's refused one is redirected to its stored page (``RefusedPages``).
    ///
    /// Everything else is sent as it is, including a `no-store` page and whatever an API client asks for.
    func deliver(_ answer: Answer, to visit: Visit, _ route: RouteBook.Route) async throws -> Response {
        guard visit.method == .post, visit.isNavigation, !visit.wantsJSON, answer.status.kind == .clientError,
            case .page(let page) = answer.body, answer.fields[.cacheControl] == nil
        else { return try respond(to: visit, answer) }
        let frame: Frame = Frame(for: visit, title: page.title, section: page.section)
        let text = visit.carryingSchool(in: pages.render(page, frame: frame), section: page.section)
        let known = Self.reader(of: route, visit)
        let reader = known ?? UUID().text
        do {
            let token = try await RefusedPages(database: database).keep(text, for: reader, at: visit.now)
            var sent = Answer.seeOther("\(visit.path)?\(RefusedPages.query)=\(token)\(RefusedPages.firstError(in: text))")
            for field in answer.fields where field.name == .setCookie { sent.fields.append(field) }
            return try respond(to: visit, known == nil ? sent.settingCookie(RefusedPages.cookie, reader) : sent)
        } catch {
            // Better with a question at Back than not at all.
            logger.warning("a refused form could not be kept", metadata: ["path": "\(route.loggedPath(of: visit))", "error": "\(error)"])
            return try respond(to: visit, answer)
        }
    }

    /// The route that shows a form's refused pages, at the form's address and with the form's permission.
    ///
    /// - Parameter hasPage: whether there is a page at this address, which is shown when the refused one has expired.
    func refusals(of form: RouteBook.Route, hasPage: Bool) -> RouteBook.Route {
        let kept = RefusedPages(database: database)
        return RouteBook.Route(
            method: .get, path: form.path, door: form.door,
            act: .answer { visit in
                if let token = visit.queryItems[RefusedPages.query], let reader = Self.reader(of: form, visit),
                    let page = try await kept.page(token, for: reader, at: visit.now)
                {
                    return .bytes(page, type: "text/html; charset=utf-8")
                }
                guard hasPage else { throw Problem.notFound }
                return .seeOther(visit.path)
            }, isLogged: form.isLogged)
    }

    /// Whether a request asks for a refused form.
    static func asksForRefused(_ request: Request) -> Bool { request.uri.query?.contains("\(RefusedPages.query)=") == true }

    /// For whom a page is stored: the signed-in person or, on a route without sign-in, the browser.
    private static func reader(of route: RouteBook.Route, _ visit: Visit) -> String? {
        if case .permitted = route.door { return visit.viewer.personID.text }
        return visit.cookie(RefusedPages.cookie)
    }

    /// Runs a form's handler; a form that creates something runs once, however often it is sent (``SentForms``).
    func once(
        _ visit: Visit, _ route: RouteBook.Route, _ act: @Sendable (Visit) async throws -> Answer
    ) async throws -> Answer {
        guard case .permitted = route.door, visit.method == .post, visit.body.range(of: Data(SentForms.field.utf8)) != nil,
            let id = SentForms.id(of: try await visit.form(), by: visit.viewer.personID, to: visit.path)
        else { return try await act(visit) }
        let forms = SentForms(database: database)
        for _ in 0..<100 {
            switch try await forms.claim(id, at: visit.now) {
            case .repeated(let place): return .seeOther(place)
            case .busy: try await Task.sleep(for: .milliseconds(100))
            case .first:
                do {
                    let answer = try await act(visit)
                    let place = Self.place(after: answer, visit)
                    await settle {
                        if let place { try await forms.done(id, ledTo: place) } else { try await forms.release(id) }
                    }
                    return answer
                } catch {
                    await settle { try await forms.release(id) }
                    throw error
                }
            }
        }
        throw Problem.unavailable
    }

    /// Returns where a repeated submission is redirected; nil if the form may be carried out again.
    ///
    /// That is where the first one led, or the form's page after a page that is shown once, as a code is.
    private static func place(after answer: Answer, _ visit: Visit) -> String? {
        guard answer.fields[.setCookie] == nil else { return nil }
        switch answer.status.kind {
        case .redirection: return answer.fields[.location]
        case .successful: return pathOnly(visit.head[.referer]) ?? visit.path
        default: return nil
        }
    }

    /// Runs the work to its end even if the request is cancelled, and logs its error.
    private func settle(_ work: @escaping @Sendable () async throws -> Void) async {
        let logger = logger
        await Task {
            do { try await work() } catch { logger.warning("a form's end could not be noted", metadata: ["error": "\(error)"]) }
        }.value
    }
}

extension Visit {
    /// Whether the request is a browser's navigation to a page, and not a script's or an API client's.
    var isNavigation: Bool { head[.secFetchMode] == "navigate" }
}

extension HTTPField.Name {
    static let secFetchMode = HTTPField.Name("Sec-Fetch-Mode")!
}
