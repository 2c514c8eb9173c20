import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Logging
import Postgres

/// Answers in `problem+json` where the router has no handler: for a prefix of a list's path, and for a list with another method than GET.
struct UnroutedAPIRequests<Context: RequestContext>: RouterMiddleware {
    @concurrent
    func handle(
        _ request: Request, context: Context, next: @concurrent (Request, Context) async throws -> Response
    ) async throws -> Response {
        do {
            return try await next(request, context)
        } catch let error as HTTPError where error.status == .notFound {
            guard let problem: APIProblem = APIProblem.unrouted(request) else { throw error }
            return problem.response
        }
    }
}

/// Serves the API. A request is checked against the service's own Directory, and its cookies are never read.
extension WebHost {
    func register<Context: RequestContext>(_ list: APIList, at path: String, on router: Router<Context>) {
        router.read(RouterPath(path)) { request, context in
            let named: [String: String] = Dictionary(context.parameters.map { (String($0.key), String($0.value)) }) { first, _ in first }
            return await Underway.$work.withValue(Underway.within("GET \(path)")) {
                await answer(request, pathParameters: named, from: list)
            }
        }
    }

    private func answer(_ request: Request, pathParameters: [String: String], from list: APIList) async -> Response {
        do {
            let (key, asked): (KnownAPIKey, APIRequest) = try await authorize(request, pathParameters: pathParameters, for: list)
            do { try await turns.begin(key.id) } catch {
                throw APIProblem.tooManyRequests("Too much heavy work is waiting.", retryAfter: 60)
            }
            defer { turns.end(key.id) }
            let page: [UInt8] = try await list.page(asked, database)
            for school in asked.schools {
                let day: Day = key.zone(of: school).day(of: asked.now)
                for scope in asked.scopes { keyUses?(APIKeyUse(keyID: key.id, schoolID: school, day: day, scope: scope, requests: 1)) }
            }
            var headers: HTTPFields = [.contentType: "application/json; charset=utf-8"]
            Self.guardHeaders(&headers)
            return Response(status: .ok, headers: headers, body: ResponseBody(byteBuffer: ByteBuffer(bytes: page)))
        } catch {
            return problem(for: error, operation: list.operation).response
        }
    }

    private func authorize(
        _ request: Request, pathParameters: [String: String], for list: APIList
    ) async throws -> (KnownAPIKey, APIRequest) {
        let now: Date = clock()
        let words: [Substring] = request.headers[.authorization]?.split(separator: " ") ?? []
        guard words.count == 2, words[0].lowercased() == "bearer" else { throw APIProblem.noKey }
        // A malformed identifier is answered like that of an unknown school.
        let school: UUID? = (pathParameters["school"] ?? pathParameters["municipality"]).map { UUID(uuidString: $0) ?? UUID() }
        guard let secret: APISecret = APISecret(String(words[1])),
            let key: KnownAPIKey = try await Directory.apiKey(with: secret, at: school, in: database)
        else { throw APIProblem.invalidKey("The key is unknown.") }

        let (decision, schools): (KnownAPIKey.Decision, [UUID]) =
            school.map { (key.decide(list.scope, at: $0, now: now), [$0]) } ?? key.decideAtAnySchool(list.scope, now: now)
        if decision != .invalid, let seconds: Int = keyLimit.secondsToWait(for: key.id, at: now) {
            throw APIProblem.tooManyRequests("A key may send \(keyLimit.perMinute) requests a minute.", retryAfter: seconds)
        }
        switch decision {
        case .allowed: break
        case .invalid:
            throw APIProblem.invalidKey(key.isRevoked ? "The key is revoked." : "The key's last day was \(key.lastDay.iso).")
        case .notAdmitted: throw APIProblem.notFound
        case .lacksScope:
            throw APIProblem(
                status: .forbidden, detail: "The key lacks the scope \(list.scope.rawValue), or its grantor has lost the role.",
                headers: [.wwwAuthenticate: #"Bearer error="insufficient_scope", scope="\#(list.scope.rawValue)""#])
        }
        var scopes: [APIScope] = [list.scope]
        if let further: APIScope = list.furtherScope, schools.allSatisfy({ key.decide(further, at: $0, now: now) == .allowed }) {
            scopes.append(further)
        }
        let query: APIQuery = try APIQuery(request.uri.query ?? "", path: request.uri.path, parameters: list.parameters)
        let zone: SchoolZone = key.zone(of: schools[0])
        return (key, APIRequest(schools: schools, zone: zone, now: now, scopes: scopes, query: query, pathParameters: pathParameters))
    }

    private func problem(for error: any Error, operation: String) -> APIProblem {
        switch error {
        case let problem as APIProblem: return problem
        case let errors as FieldErrors: return .badParameters(errors)
        case let problem as Problem:
            return problem.status == .notFound ? .notFound : APIProblem(status: problem.status, detail: problem.detail ?? problem.title)
        default:
            logger.error("a request failed", metadata: ["operation": "\(operation)", "error": "\(error)"])
            return Self.isOutage(error) ? .unavailable : .failed
        }
    }
}
