import RabbitMQ

extension BrokerStatus {
    /// Why a consumer in this state receives no messages; nil while it is connected.
    var trouble: String? {
        switch self {
        case .connected, .blocked: nil
        case .recovering(_, let error): error.description
        case .idle, .closed: "not connected"
        }
    }
}
