import RabbitMQ

extension BrokerStatus {
    /// Why a consumer in this state gets nothing; nil while it does.
    var trouble: String? {
        switch self {
        case .connected, .blocked: nil
        case .recovering(_, let error): error.description
        case .idle, .closed: "not connected"
        }
    }
}
